// How a ruling divides an order's price. Pages and the signing dialogue must name the same sums.
import type { decoded } from '@sanquan/client';
import type { Money } from './format';

export const WHOLE = 10_000;

export type Stage = 'OPENED' | 'PANEL' | 'DECIDED' | 'APPEALED' | 'FINAL' | 'CLOSED';

/** The node's answer for one order. A ledger with rules version 1 keeps no record of the dispute. */
export interface Case {
  order: decoded.OrderRecord;
  ordered_content?: string;
  sealed?: decoded.SealedOrderRecord;
  dispute?: decoded.DisputeRecord;
  dispute_status?: Stage;
  ruling?: { refund_basis_points: number; appeal_ends_ms: string };
  hearing?: { needs_panel: boolean; may_convene: boolean; may_resolve: boolean; decision_deadline_ms?: string };
}

export interface Outcome {
  back: Money;
  kept: Money;
  basisPoints: number;
}

/** After a partial refund, the order itself holds only what was paid. */
export const priceOf = ({ dispute, order }: Case): Money =>
  dispute?.price ?? order.price ?? { currency: 'CNY', amount: '0' };

/** The ledger rounds a refund down. */
export function refundOf({ currency, amount }: Money, basisPoints: number): Outcome {
  const back = (BigInt(amount) * BigInt(basisPoints)) / BigInt(WHOLE);
  return {
    back: { currency, amount: String(back) },
    kept: { currency, amount: String(BigInt(amount) - back) },
    basisPoints,
  };
}

/** The order's state comes first, because the losing side may have agreed to another end than the panel's. */
export function outcomeOf(found: Case): Outcome | undefined {
  const { order, ruling } = found;
  const price = priceOf(found);
  if (!order.complaint) return undefined;
  if (order.status === 'REFUNDED') return refundOf(price, WHOLE);
  if (order.status !== 'COMPLAINED' && (order.price?.amount ?? '0') === price.amount) return refundOf(price, 0);
  return ruling && refundOf(price, ruling.refund_basis_points);
}
