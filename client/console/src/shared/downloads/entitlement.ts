// What a download rests on: the order until it is settled, and then the licence, which may count or price each use.
import type { decoded } from '@sanquan/client';
import { explain, get, transact } from '../../frame';
import { makeReference } from '../forms/form';
import { recall, remember } from '../orders/notes';
import { loadRecord, type Order } from '../records/records';
import type { Source } from './transfer';

export const accessCode = async (grant: string, use?: string) =>
  (await get<{ code: string }>('/v1/access', { grant, use })).code;

/** The reference is noted first, so that a reload finds the use again instead of paying for another. */
async function spendUse({ id, usage_grant: grant, purpose }: Order): Promise<string | undefined> {
  const { constraints } = await loadRecord<decoded.GrantRecord>(`grant/${grant}`);
  const price = constraints.find(({ left_operand }) => left_operand === 'payAmount');
  const paid = price && {
    currency: price.unit,
    amount: String(BigInt(price.right_operand[0]) + (price.operator === 'gt' ? 1n : 0n)),
  };
  const reference = recall('use', id) ?? makeReference();
  remember('use', id, reference);
  const receipt = await transact([{ record_use: { grant, action: 'USE', count: '1', purpose, paid, reference } }]);
  return receipt && reference;
}

/** Gives nothing if the reader declines to spend a use. `beforePaying` throws if the file cannot arrive. */
export async function sourceOf(order: Order, beforePaying: () => Promise<void>): Promise<Source | undefined> {
  const { id, seller, asset, usage_grant: grant } = order;
  if (!grant) return { seller, asset, order: id };
  const earlier = recall('use', id);
  if (earlier && (await accessCode(grant, earlier)) === 'OK') return { seller, asset, grant, use: earlier };
  const code = await accessCode(grant);
  if (code === 'OK') return { seller, asset, grant };
  if (code !== 'ACCESS_USE_NEEDED') throw new Error(explain(code));
  await beforePaying();
  const use = await spendUse(order);
  return use ? { seller, asset, grant, use } : undefined;
}
