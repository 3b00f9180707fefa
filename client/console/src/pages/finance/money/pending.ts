// Money that is in nobody's balance yet: what escrow holds for the reader's sales, and for its purchases.
import type { api } from '@sanquan/client';
import { getAll, hasRules4 } from '../../../frame';
import { isClosed, myId } from '../../../shared/records/records';

export interface Sum {
  currency: string;
  amount: string;
}
export type Held = Sum & Record<'order' | 'asset' | 'buyer' | 'seller', string>;

/** One sum for each currency. */
export function totals(sums: Sum[]): Sum[] {
  const all = new Map<string, bigint>();
  for (const { currency, amount } of sums) all.set(currency, (all.get(currency) ?? 0n) + BigInt(amount));
  return [...all].map(([currency, amount]) => ({ currency, amount: String(amount) }));
}

function ofOrder(order: api.ListedOrder): Held {
  // An older node tells no account. A seller also waits for the part of a deposit that repays its own refunds.
  const escrow = isClosed(order) ? order.deposit?.rest : order.price;
  const held = order.deposit && order.seller === myId() ? escrow : (order.account?.held ?? escrow);
  const { currency = '', amount = '' } = held ?? {};
  return { ...order, order: order.id, currency, amount };
}

const ofMeter = ({ deposit, paid, ...meter }: api.Meter): Held => ({
  ...meter,
  currency: deposit?.currency ?? '',
  amount: String(BigInt(deposit?.amount || 0) - BigInt(paid?.amount || 0)),
});

const counts = ({ buyer, seller, amount }: Held) => Number(amount) > 0 && [buyer, seller].includes(myId());

/** Reads every page, because a sum of some orders would be wrong. The node lists no closed meters. */
export async function loadHeld(): Promise<Held[]> {
  const query = hasRules4() ? { details: true } : {};
  const lists = await Promise.all([
    getAll('/v1/market/orders', (page: api.OrderPage) => page.orders.map(ofOrder).filter(counts), query, Infinity),
    getAll('/v1/meters', (page: api.MeterPage) => page.meters.map(ofMeter).filter(counts), {}, Infinity),
  ]);
  return lists.flat();
}
