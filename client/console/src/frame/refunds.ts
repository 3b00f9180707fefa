// How a ruling divides an order's price. Pages and the signing dialogue must name the same sums.
import type { api } from '@sanquan/client';
import type { Money } from './format';

export const WHOLE = 10_000;

export type Stage = NonNullable<Case['dispute_status']>;

/** The node's answer for one order. A ledger with rules version 1 keeps no record of the dispute. */
export type Case = Omit<api.OrderAnswer, 'stamp'>;

export const sellsOwnership = ({ order }: Case) => !order.listing;
/** An order stays settled during a complaint about its deposit. */
export const isDisputed = ({ order, deposit }: Case) =>
  order.status === 'COMPLAINED' || deposit?.status === 'DEPOSIT_DISPUTED';
export const wasDisputed = ({ order, dispute }: Case) => Boolean(order.complaint || dispute?.complaint);
export const holdsDeposit = ({ deposit }: Case) => ['DEPOSIT_OPEN', 'DEPOSIT_DISPUTED'].includes(deposit?.status ?? '');

export interface Outcome {
  back: Money;
  kept: Money;
  basisPoints: number;
  /** What is kept stays in the deposit, instead of going to the seller. */
  runsOn?: boolean;
}

/** The sum in dispute. After a partial refund, the order itself holds only what was paid. */
export const priceOf = ({ deposit, dispute, order }: Case): Money =>
  (deposit?.status === 'DEPOSIT_DISPUTED' && !deposit.subscription ? deposit.rest : undefined) ??
  dispute?.price ??
  order.price ?? { currency: 'CNY', amount: '0' };

/** The ledger rounds a refund down. */
export function refundOf({ currency, amount }: Money, basisPoints: number): Outcome {
  const back = (BigInt(amount) * BigInt(basisPoints)) / BigInt(WHOLE);
  return {
    back: { currency, amount: String(back) },
    kept: { currency, amount: String(BigInt(amount) - back) },
    basisPoints,
  };
}

/** What a ruling of so many basis points means in this case. */
export const ruledIn = (found: Case, basisPoints: number): Outcome => ({
  ...refundOf(priceOf(found), basisPoints),
  runsOn: Boolean(found.deposit),
});

/** The order's state comes first, because the losing side may have agreed to another end than the panel's. */
export function outcomeOf(found: Case): Outcome | undefined {
  const { order, ruling } = found;
  const price = priceOf(found);
  // Claims and further complaints change a deposit, so only its own record says where the money went.
  if (found.deposit) return isDisputed(found) ? ruling && ruledIn(found, ruling.refund_basis_points) : undefined;
  if (!order.complaint) return undefined;
  if (order.status === 'REFUNDED') return refundOf(price, WHOLE);
  if (order.status !== 'COMPLAINED' && (order.price?.amount ?? '0') === price.amount) return refundOf(price, 0);
  return ruling && refundOf(price, ruling.refund_basis_points);
}

/** How a settlement divides the rest of a deposit. Missed periods go back without a ruling. */
export function fateOf({ status, rest, returning, refund_basis_points }: api.Deposit): Outcome {
  if (refund_basis_points || status !== 'DEPOSIT_OPEN' || !returning) return refundOf(rest, refund_basis_points ?? 0);
  const basisPoints = Number((BigInt(returning.amount || 0) * BigInt(WHOLE)) / BigInt(rest.amount));
  return {
    basisPoints,
    back: returning,
    kept: { ...rest, amount: String(BigInt(rest.amount) - BigInt(returning.amount || 0)) },
  };
}
