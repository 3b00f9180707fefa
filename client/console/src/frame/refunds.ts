// How a ruling divides an order's price. Pages and the signing dialogue must name the same sums.
import type { api } from '@sanquan/client';
import { money, type Money } from './format';
import { t } from './language';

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
  /** The part of the refund that the seller has paid already, and gets from the deposit. It is not in `back`. */
  repaid?: Money;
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

function afterRefunds(outcome: Outcome, { refunded_ahead }: Partial<api.Deposit> = {}): Outcome {
  const [due, ahead] = [BigInt(outcome.back.amount), BigInt(refunded_ahead?.amount || 0)];
  const repaid = due < ahead ? due : ahead;
  const sum = (amount: bigint) => ({ ...outcome.back, amount: String(amount) });
  return repaid ? { ...outcome, back: sum(due - repaid), repaid: sum(repaid) } : outcome;
}

export const repaidText = (repaid: Money) =>
  t(
    `卖方此前已退还的 ${money(repaid)} 计入退款，由预付款归还卖方`,
    `The ${money(repaid)} that the seller refunded earlier counts towards this, so the deposit repays it`,
  );

/** What a ruling of so many basis points means in this case. */
export const ruledIn = (found: Case, basisPoints: number): Outcome => ({
  ...afterRefunds(refundOf(priceOf(found), basisPoints), found.deposit),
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
export function fateOf(deposit: api.Deposit): Outcome {
  const { status, rest, returning, refund_basis_points } = deposit;
  if (refund_basis_points || status !== 'DEPOSIT_OPEN' || !returning)
    return afterRefunds(refundOf(rest, refund_basis_points ?? 0), deposit);
  const basisPoints = Number((BigInt(returning.amount || 0) * BigInt(WHOLE)) / BigInt(rest.amount));
  return {
    basisPoints,
    back: returning,
    kept: { ...rest, amount: String(BigInt(rest.amount) - BigInt(returning.amount || 0)) },
  };
}
