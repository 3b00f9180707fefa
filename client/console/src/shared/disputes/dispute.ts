// A complaint about an order: where it stands, and what its ruling means in money.
import { get, hasPassed, money, percent, t } from '../../frame';
import { repaidText, isDisputed, WHOLE, type Case, type Outcome, type Stage } from '../../frame/refunds';

export const loadCase = (id: string) => get<Case>(`/v1/market/orders/${encodeURIComponent(id)}`);

export function stageOf(found: Case): Stage {
  const { ruling, dispute_status = 'OPENED' } = found;
  if (!isDisputed(found)) return 'CLOSED';
  return hasPassed(ruling?.appeal_ends_ms) ? 'FINAL' : dispute_status;
}

/** Nobody ruled in time. The buyer is then refunded, unless the order is sealed. */
export const isUndecided = (found: Case) =>
  isDisputed(found) && !found.ruling && hasPassed(found.hearing?.decision_deadline_ms);

export const sittingPanel = ({ dispute }: Case) => (dispute?.appeal ? dispute.appeal_panel : dispute?.panel);

export const outcomeText = (outcome: Outcome): string =>
  outcome.repaid
    ? t(
        `再向买方退还 ${money(outcome.back)}。${repaidText(outcome.repaid)}。`,
        `The buyer gets a further ${money(outcome.back)}. ${repaidText(outcome.repaid)}.`,
      )
    : divisionText(outcome);

function divisionText({ back, kept, basisPoints, runsOn }: Outcome): string {
  if (basisPoints === WHOLE)
    return t(`向买方全额退还 ${money(back)}。`, `The buyer gets ${money(back)} back, which is the whole sum.`);
  const refund = basisPoints
    ? t(
        `向买方退还 ${money(back)}（${percent(basisPoints)}），`,
        `The buyer gets ${money(back)} back (${percent(basisPoints)}). `,
      )
    : t('不予退款，', 'Nothing is refunded. ');
  const rest = runsOn
    ? t(`${money(kept)} 留作预付款。`, `${money(kept)} stays in the deposit.`)
    : t(`卖方一方获得 ${money(kept)}。`, `The seller’s side gets ${money(kept)}.`);
  return refund + rest;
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
