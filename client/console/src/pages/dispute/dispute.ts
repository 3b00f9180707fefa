// A complaint about an order: where it stands, and what its ruling means in money.
import type { decoded } from '@sanquan/client';
import { get, money, percent, status, t, type Money } from '../../frame';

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

export const loadCase = (id: string) => get<Case>(`/v1/market/orders/${encodeURIComponent(id)}`);

/** After a partial refund, the order itself holds only what was paid. */
export const priceOf = ({ dispute, order }: Case): Money =>
  dispute?.price ?? order.price ?? { currency: 'CNY', amount: '0' };

/** An idle ledger makes few blocks, so the clock may know first. */
export const hasPassed = (ms?: string) =>
  Number(ms) > 0 && Math.max(Date.now(), Number(status.value?.time_ms ?? 0)) >= Number(ms);

export function stageOf({ order, ruling, dispute_status = 'OPENED' }: Case): Stage {
  if (order.status !== 'COMPLAINED') return 'CLOSED';
  return hasPassed(ruling?.appeal_ends_ms) ? 'FINAL' : dispute_status;
}

/** Nobody ruled in time. The buyer is then refunded, unless the order is sealed. */
export const isUndecided = ({ order, ruling, hearing }: Case) =>
  order.status === 'COMPLAINED' && !ruling && hasPassed(hearing?.decision_deadline_ms);

export const sittingPanel = ({ dispute }: Case) => (dispute?.appeal ? dispute.appeal_panel : dispute?.panel);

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

export function outcomeText({ back, kept, basisPoints }: Outcome): string {
  if (basisPoints === 0)
    return t(`不予退款，卖方一方获得 ${money(kept)}。`, `Nothing is refunded. The seller’s side gets ${money(kept)}.`);
  if (basisPoints === WHOLE)
    return t(`向买方全额退还 ${money(back)}。`, `The buyer gets ${money(back)} back, which is the whole price.`);
  return t(
    `向买方退还 ${money(back)}（${percent(basisPoints)}），卖方一方获得 ${money(kept)}。`,
    `The buyer gets ${money(back)} back (${percent(basisPoints)}). The seller’s side gets ${money(kept)}.`,
  );
}

export const stageName = (stage: Stage) =>
  ({
    OPENED: t('投诉待处理', 'Complaint open'),
    PANEL: t('评审组审理中', 'Before the panel'),
    DECIDED: t('已裁定，可申诉', 'Ruled, open to appeal'),
    APPEALED: t('申诉审理中', 'Under appeal'),
    FINAL: t('裁定已生效', 'Ruling final'),
    CLOSED: t('争议已了结', 'Dispute closed'),
  })[stage];
