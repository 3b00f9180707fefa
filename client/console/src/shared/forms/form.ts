// An action is a button that asks a few questions and turns the answers into operations.
import { references, type api, type wire } from '@sanquan/client';
import { shallowRef, type VNode } from 'vue';
import { askSignIn, ledgerTime, me, money, parseMoney, post, t, transact, word, type Money } from '../../frame';
import { myId } from '../records/records';

export type Answers = Record<string, string>;

export interface Field {
  name: string;
  label: string;
  /** A file's answer is its fingerprint, and a party's is its id. */
  kind?: 'long' | 'number' | 'date' | 'file' | 'party';
  choices?: { value: string; label: string }[];
  initial?: string;
  optional?: boolean;
  wide?: boolean;
  /** Few people change it, so it waits behind More options. */
  folded?: boolean;
  /** The user may add further answers, which `answersTo` collects. */
  many?: boolean;
  hint?: string;
  /** Begins a section of a long form. */
  heading?: string;
  /** The question is left out, and its answer is empty, unless this is true. */
  asked?: (answers: Answers) => boolean;
  /** Called when a file is chosen, before it has a fingerprint. It may fill in other answers. */
  chosen?: (file: File, answers: Answers) => void;
  /** With this, the reader can take a chosen file out again. */
  removed?: () => void;
  /** Drawn below the question. */
  view?: (answers: Answers) => VNode | undefined;
  /** Further questions that the answer has raised. */
  followUps?: (answers: Answers) => Field[];
  /** Called as the user types. It may fill in other answers. */
  changed?: (answer: string, answers: Answers) => void;
  /** Says what is wrong with an answer that is not empty. */
  check?: (answer: string, answers?: Answers) => string | false;
  /** Says what is doubtful about an answer that may be sent all the same. */
  warn?: (answer: string) => string | false;
}

export interface Share {
  part?: wire.SplitShare['part'];
  organisation: string;
  percent: string;
}

export interface Form {
  note?: string;
  /** Drawn above the questions. */
  view?: () => VNode;
  /** A record to read before deciding. */
  record?: object;
  fields?: Field[];
  shares?: { label: string; initial: Share[]; parts?: readonly string[]; asked?: Field['asked'] };
  /** What the answers come to, as labels and values. Empty while they are incomplete. */
  preview?(answers: Answers): [string, string][];
  /** The button's label, for a form that does its work without a signature. */
  submit?: string;
  /** The address that shows the result. */
  next?: string;
  /** Work that must succeed before the signature, such as an upload. It reports the part that is done. */
  prepare?(answers: Answers, onProgress: (part: number) => void): Promise<void>;
  operations(answers: Answers, shares: Share[]): wire.Operation[];
  /** What the same confirmation signs next, given the id that the first operation creates. A draft has none. */
  sequel?(subject: string, answers: Answers): wire.Operation[];
  /** Called once the ledger has taken the operations. */
  signed?(): Promise<void>;
  /** Everybody who must agree. When that includes others, the operations reach their inboxes as a draft. */
  signers?(answers: Answers, shares: Share[]): string[];
}

export interface Action {
  label: string;
  primary?: boolean;
  /** Gives no form when there is nothing to sign. */
  open(): Form | Promise<Form | void>;
}

/** The form in the dialogue. It lives outside the lists, so that reloading them keeps what was typed. */
export const opened = shallowRef<{ title: string; form: Form; place?: string }>();

export const DAY_MS = 86_400_000;
const DRAFT_DAYS = 7;

export const action = (label: string, open: Action['open']): Action => ({ label, open });
export const primary = (label: string, open: Action['open']): Action => ({ label, open, primary: true });
export const just = (operation: wire.Operation): Form => ({ operations: () => [operation] });
export const daysMs = (days: string | number) => Math.round(Number(days) * DAY_MS);
export const inDays = (days: string | number) => String(ledgerTime() + daysMs(days));
export const basisPoints = (percent: string) =>
  /^\d{1,3}(\.\d{1,2})?$/.test(percent.trim()) ? Math.round(Number(percent) * 100) : NaN;
export const answersTo = (answers: Answers, name: string) =>
  Object.keys(answers)
    .filter((key) => key.split('#')[0] === name && answers[key])
    .map((key) => answers[key]);
export const choicesOf = (...values: string[]) => values.map((value) => ({ value, label: word(value) }));

/** Make one when a form opens: the ledger refuses a repeated reference, so sending the form twice never pays twice. */
export const makeReference = () => references.webForm(crypto.getRandomValues(new BigUint64Array(1))[0].toString(36));

export const reasonField = (): Field => ({ name: 'reason', label: t('理由', 'Reason') });

/** `expected` says which document is meant. */
export const evidenceField = (
  expected = t('请选择所依据的材料。', 'Choose the document on which you rely.'),
): Field => ({
  name: 'evidence',
  kind: 'file',
  label: t('证明材料', 'Evidence'),
  hint: t(
    `${expected}账本只记录其指纹，不保存也不核验内容；请妥善保管原件备查。`,
    `${expected} The ledger keeps only its fingerprint, and does not check what it says. Keep the file, so that you can show it later.`,
  ),
});

export function daysField(name: string, label: string, initial: number, most = 3650): Field {
  const check = (answer: string) =>
    !(Number(answer) > 0 && Number(answer) <= most) &&
    t(`请输入大于 0、不超过 ${most} 的天数。`, `Enter a number of days above 0 and up to ${most}.`);
  return {
    name,
    label: label + t('（天）', ' (days)'),
    kind: 'number',
    initial: String(Math.min(initial, most)),
    check,
  };
}

export function priceField(currency: string, label = t('价格', 'Price')): Field {
  const check = (answer: string) =>
    !parseMoney(answer, currency) && t('请输入金额，例如 1,250.00。', 'Enter an amount such as 1,250.00.');
  const unit = currency === 'CNY' ? t('（元）', ' (yuan)') : ` (${currency})`;
  return { name: 'price', label: label + unit, kind: 'number', check };
}

/** As `priceField`, for a sum above zero and at most `most`. */
export function sumField(currency: string, label?: string, most?: string): Field {
  const field = priceField(currency, label);
  function check(answer: string) {
    const amount = BigInt(parseMoney(answer, currency)?.amount ?? -1);
    if (amount === 0n) return t('金额须大于零。', 'The sum must be above zero.');
    const limit = most !== undefined && amount > BigInt(most) && money(most, currency);
    return limit ? t(`最多 ${limit}。`, `It can be ${limit} at most.`) : (field.check?.(answer) ?? false);
  }
  return { ...field, check };
}

/** A sum as its field takes it. */
export const sumAnswer = (sum?: Money) => sum && money(sum).replace(/^\D+/, '');

export function withReason(make: (reason: string) => wire.Operation, note?: string): Form {
  return { note, fields: [reasonField()], operations: ({ reason }) => [make(reason)] };
}

/** The operations happen when the last of the signers has signed. */
export const draftOf = (operations: wire.Operation[], signers: string[]): wire.Operation => ({
  submit_draft: { reference: makeReference(), signers, operations, expires_ms: inDays(DRAFT_DAYS) },
});

/** The owners of a minimum price sign a plan with further editions, and a dry run names them. If it fails, the signing dialogue says why. */
async function priceSetters(operations: wire.Operation[]): Promise<string[]> {
  const plans = operations.map(({ create_listing }) => create_listing?.plan);
  if (!plans.some((plan) => Number(plan?.history_ms) > 0 || plan?.subscription)) return [];
  const dryRun = await post<api.DryRun>('/v1/transactions:dry-run', { sender: myId(), operations }).catch(
    () => undefined,
  );
  const refusal = dryRun?.receipt.results.find(({ code }) => code === 'BELOW_LEAST_PRICE');
  return (refusal?.would_pass ?? []).filter(({ name }) => name === 'signature_of').map(({ value }) => value);
}

/** Resolves to what the first operation created, or to nothing when the user or the ledger said no. */
export async function send(form: Form, answers: Answers = {}, shares: Share[] = []) {
  const operations = form.operations(answers, shares);
  if (!operations.length && form.prepare) return { subject: '', isDraft: false }; // `prepare` did all the work.
  const needed = [...(form.signers?.(answers, shares) ?? []), ...(await priceSetters(operations))];
  const signers = [...new Set(needed)].filter((id) => id !== myId()).sort();
  const isDraft = signers.length > 0;
  const sequel = form.sequel && ((subject: string) => form.sequel?.(subject, answers) ?? []);
  const receipt = await (isDraft ? transact([draftOf(operations, signers)]) : transact(operations, { sequel }));
  if (receipt && form.next) location.hash = form.next;
  if (receipt) await form.signed?.();
  return receipt && { subject: receipt.results[0].subject ?? '', isDraft };
}

/** An action with nothing to ask or show goes straight to the signing dialogue. `place` tells like buttons apart. */
export async function startAction({ label, open }: Action, place?: string): Promise<void> {
  if (!me.value) return askSignIn();
  const form = await open();
  if (!form) return;
  if (form.fields || form.record) opened.value = { title: label, form, place };
  else await send(form);
}
