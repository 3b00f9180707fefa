// How a page asks for a signature. SignDialogue answers.
import type { api, Having } from '@sanquan/client';
import { shallowRef } from 'vue';
import { askSignIn } from '../session';
import { me, revision } from '../state';

export type Fact = Partial<api.Fact>;

export type Receipt = Having<api.Receipt, 'transaction_id'>;

type Mode = 'ATOMIC' | 'INDEPENDENT';

/**
 * Operations that name what a transaction's first operation creates. That id is settled only with the transaction, so they
 * need a second one. The reader sees both at once, and confirms once.
 */
export interface Sequel {
  operations(subject: string): object[];
  isDone?: boolean;
}

export interface SigningRequest {
  number: number;
  /** Absent when the reader brings a transaction file. */
  document?: { as: string; also: string[]; mode: Mode; operations: object[] };
  sequel?: Sequel;
  /** Called when the dialogue shows a refusal. Opening another page then closes the dialogue. */
  onRefused?: () => void;
  finish(receipt?: Receipt): void;
}

export const pending = shallowRef<SigningRequest>();
let requests = 0;

export function openDialogue(
  document?: SigningRequest['document'],
  sequel?: Sequel,
  onRefused?: () => void,
): Promise<Receipt | undefined> {
  if (pending.value) return Promise.resolve(undefined); // A double click must not replace what is being read.
  return new Promise((resolve) => {
    const finish = (receipt?: Receipt) => {
      pending.value = undefined;
      revision.value++;
      resolve(receipt);
    };
    pending.value = { number: ++requests, document, sequel, onRefused, finish };
  });
}

/**
 * Shows, signs and sends the operations, by default all or none. The receipt comes back only if some took effect.
 * The dialogue says what they mean, and takes no words from its caller.
 */
export async function transact(
  operations: object[],
  {
    cosigners = [] as string[],
    mode = 'ATOMIC' as Mode,
    sequel = undefined as Sequel['operations'] | undefined,
    onRefused = undefined as SigningRequest['onRefused'],
  } = {},
): Promise<Receipt | undefined> {
  const as = me.value?.id;
  if (!as) return void askSignIn();
  const also = [...new Set(cosigners)].filter((id) => id !== as).sort();
  const second: Sequel | undefined = sequel && { operations: sequel };
  const receipt = await openDialogue(
    { as, also, mode, operations: JSON.parse(JSON.stringify(operations)) },
    second,
    onRefused,
  );
  // A sequel that failed, or that needs a key from elsewhere, gets a dialogue of its own.
  const rest = receipt && second && !second.isDone ? second.operations(receipt.results[0].subject ?? '') : [];
  if (rest.length) await transact(rest);
  return receipt;
}
