// The story of a dispute: what has happened, and what everybody waits for.
import type { api, decoded } from '@sanquan/client';
import { hasRules4, money, percent, t } from '../../frame';
import { UNTIL_DECIDED } from '../../frame/fields';
import { outcomeOf, ruledIn, type Case } from '../../frame/refunds';
import type { Beat } from '../../frame/story';
import { isUndecided, outcomeText, sittingPanel, stageOf } from './dispute';

export type Filing = api.StatementRecord;
/** `evidence` is the fingerprint of a document that the party holds. */
export type CaseBeat = Beat & { evidence?: string; members?: string[] };

const pleaBeat = (title: string, { organisation, reason, evidence, time_ms }: decoded.Plea): CaseBeat => ({
  title,
  party: organisation,
  quote: reason,
  evidence,
  ms: time_ms,
});

function opening({ order, ordered_content, dispute, sealed, deposit }: Case): CaseBeat[] {
  const comparison =
    order.delivered === ordered_content
      ? t(
          '卖方登记交付的文件与该资产登记的指纹一致。',
          'The file recorded as delivered matches the registered fingerprint.',
        )
      : t(
          '卖方登记交付的文件与该资产登记的指纹不符。',
          'The file recorded as delivered differs from the registered fingerprint.',
        );
  const title = t('提出投诉', 'Complaint');
  const kept = deposit?.subscription
    ? t('订阅开始，价款继续托管', 'The subscription began, and its price stayed in escrow')
    : t('价款转为调用预付款', 'The price became a deposit for calls');
  const delivery = deposit
    ? { title: kept, ms: order.settled_ms }
    : { title: t('交付', 'Delivered'), party: order.seller, detail: ordered_content && comparison };
  return [
    { title: t('下单并付款至托管', 'Ordered and paid into escrow'), party: order.buyer, ms: order.placed_ms },
    sealed ? { title: t('公布加密副本的密钥', 'Key of the sealed copy released'), party: order.seller } : delivery,
    dispute?.complaint ? pleaBeat(title, dispute.complaint) : { title, party: order.buyer, evidence: order.complaint },
  ];
}

/** The record keeps only each side's latest evidence. The statements have all of it, for those who may read them. */
function evidenceBeats({ dispute }: Case, filings: Filing[]): CaseBeat[] {
  const filed = filings
    .filter(({ terms }) => terms?.form === 'dispute-evidence')
    .map(({ signer, terms, made_ms }) => ({
      organisation: signer,
      reason: terms?.values.find(({ name }) => name === 'reason')?.value ?? '',
      evidence: terms?.evidence ?? '',
      time_ms: made_ms,
    }));
  const latest = [dispute?.buyer_evidence, dispute?.seller_evidence].filter((plea) => !!plea);
  const missing = latest.filter((plea) => !filed.some(({ time_ms }) => time_ms === plea.time_ms));
  return [...filed, ...missing].map((plea) => pleaBeat(t('提交证据', 'Evidence'), plea));
}

/** The highest refund that a majority supports. */
function supportedBy({ seats }: decoded.Panel): number | undefined {
  const refunds = seats.filter((seat) => seat.opinion).map((seat) => seat.refund_basis_points);
  return refunds.sort((a, b) => b - a)[Math.floor(seats.length / 2)];
}

function referralBeats({ hearing_record: record }: Case): CaseBeat[] {
  const title = t('提请监管方处理', 'Taken to a supervisor');
  return [record?.buyer_referral, record?.seller_referral].flatMap((plea) => (plea ? pleaBeat(title, plea) : []));
}

export function withdrawal({ order, hearing_record: record }: Case): Beat | undefined {
  const ms = record?.withdrawn_ms;
  return Number(ms) ? { title: t('投诉已撤回', 'Complaint withdrawn'), party: order.buyer, ms } : undefined;
}

/** The dispute's record shows an arbiter that decided alone as a panel with one seat. */
function loneDecision(found: Case, panel: decoded.Panel): CaseBeat {
  const [{ organisation: party, refund_basis_points }] = panel.seats;
  const plea = found.hearing_record?.[panel === found.dispute?.panel ? 'decision' : 'appeal_decision'];
  const detail = outcomeText(ruledIn(found, refund_basis_points));
  return {
    title: t('独任裁定', 'Decided by one arbiter'),
    party,
    quote: plea?.reason,
    detail,
    ms: panel.last_opinion_ms,
  };
}

function panelBeats(found: Case, panel: decoded.Panel | undefined, hasRuled: boolean, filings: Filing[]): CaseBeat[] {
  if (!panel) return [];
  if (panel.seats.length === 1) return [loneDecision(found, panel)];
  const members = panel.seats.map((seat) => seat.organisation);
  const convened = filings.find(
    ({ terms }) => terms?.form === 'dispute-panel' && String(terms.addressees) === String(members),
  );
  const inMoney = (basisPoints: number) => outcomeText(ruledIn(found, basisPoints));
  const proposal = (basisPoints: number) => {
    const [back, share] = [money(ruledIn(found, basisPoints).back), percent(basisPoints)];
    return t(`主张退还 ${back}（${share}）。`, `It would refund ${back} (${share}).`);
  };
  const opinions = panel.seats
    .filter((seat) => seat.opinion)
    .map((seat) => ({
      title: t('评审意见', 'Opinion'),
      party: seat.organisation,
      detail: proposal(seat.refund_basis_points),
      ms: filings.find(({ id }) => id === seat.opinion)?.made_ms,
    }))
    .sort((a, b) => Number(a.ms ?? 0) - Number(b.ms ?? 0));
  const ruled = hasRuled ? supportedBy(panel) : undefined;
  return [
    {
      title: t('组成评审组', 'Panel convened'),
      party: panel.convened_by,
      members,
      ms: convened?.made_ms,
    },
    ...opinions,
    ...(ruled === undefined
      ? []
      : [{ title: t('评审组裁定', 'The panel’s ruling'), detail: inMoney(ruled), ms: panel.last_opinion_ms }]),
  ];
}

/** Each piece of evidence follows the last beat that is known to be earlier. */
function inOrder(beats: CaseBeat[], evidence: CaseBeat[]): CaseBeat[] {
  const all = [...beats];
  for (const beat of evidence) {
    const before = all.map(({ ms }) => Number(ms) <= Number(beat.ms)).lastIndexOf(true);
    all.splice(before + 1, 0, beat);
  }
  return all;
}

export function pastBeats(found: Case, filings: Filing[]): CaseBeat[] {
  const { dispute, ruling } = found;
  const beats = [
    ...opening(found),
    ...panelBeats(found, dispute?.panel, Boolean(ruling), filings),
    ...(dispute?.appeal ? [pleaBeat(t('提出申诉', 'Appeal'), dispute.appeal)] : []),
    ...panelBeats(found, dispute?.appeal_panel, stageOf(found) !== 'APPEALED', filings),
  ];
  return inOrder(beats, [...evidenceBeats(found, filings), ...referralBeats(found)]).concat(withdrawal(found) ?? []);
}

/** What happens if nobody rules by the deadline, and how the side that would lose prevents that. */
function silenceText({ sealed, hearing }: Case): string | undefined {
  if (!hearing?.decision_deadline_ms)
    return hearing?.referred ? t('款项托管至裁定作出。', 'The money waits for that decision.') : undefined;
  const result = sealed
    ? t(
        '此为密封订单，届时仍无裁定的，向卖方付款。',
        'The order is sealed, so without a ruling by then, the seller is paid.',
      )
    : t('届时仍无裁定的，买方可收回全部争议款项。', 'Without a ruling by then, the buyer can take the whole sum back.');
  const side = sealed ? t('买方', 'buyer') : t('卖方', 'seller');
  return (
    result +
    (hasRules4()
      ? t(
          `${side}可提请监管方处理，以免此结果。`,
          ` The ${side} prevents that by taking the complaint to a supervisor.`,
        )
      : '')
  );
}

function awaitedDecision(found: Case): Beat[] {
  const { order, dispute, hearing } = found;
  const panel = sittingPanel(found);
  const now = { state: 'now' } as const;
  if (found.sealed && isUndecided(found)) {
    const detail = t(
      '期限内无人裁定，密封订单的价款归卖方。',
      'Nobody ruled in time, so the price of this sealed order goes to the seller.',
    );
    return [{ ...now, title: t('结算', 'Settlement'), detail }];
  }
  if (isUndecided(found)) {
    const detail = t(
      '期限内无人裁定，买方可收回全部争议款项。',
      'Nobody ruled in time, so the buyer can take the whole sum back.',
    );
    return [{ ...now, title: t('退款', 'Refund'), party: order.buyer, detail }];
  }
  if (panel) {
    const awaited = { ...now, title: t('等待评审意见', 'Opinion awaited'), ms: panel.opinions_due_ms };
    return panel.seats.filter((seat) => !seat.opinion).map((seat) => ({ ...awaited, party: seat.organisation }));
  }
  if (dispute?.appeal && dispute.appeal_lapses_ms === UNTIL_DECIDED) {
    const detail = t('款项托管至申诉获得裁定。', 'The money waits until the appeal is decided.');
    return [{ ...now, title: t('等待监管方审理申诉', 'A supervisor hears the appeal'), detail }];
  }
  if (dispute?.appeal) {
    const detail = t(
      '由信息化主管部门或领导小组另行选定成员。届时仍无新裁定的，原裁定生效。',
      'The informatisation authority or the leading group chooses new members. Without a new ruling by then, the first one stands.',
    );
    return [{ ...now, title: t('另组评审组', 'A new panel is convened'), detail, ms: dispute.appeal_lapses_ms }];
  }
  const [ms, detail] = [hearing?.decision_deadline_ms, silenceText(found)];
  if (found.host === order.exchange) {
    const title = t(
      '文件由交易中心代存，等待信息化主管部门处理',
      'The informatisation authority hears it, because the exchange hosted the file',
    );
    return [{ ...now, title, detail, ms }];
  }
  if (hearing?.referred)
    return [{ ...now, title: t('等待监管方或交易中心处理', 'A supervisor or the exchange hears it'), detail, ms }];
  const title = hearing?.needs_panel
    ? t('等待组成评审组', 'A panel is convened')
    : t('等待裁定，或组成评审组', 'The exchange decides, or convenes a panel');
  return [{ ...now, title, party: order.exchange, detail, ms }];
}

/** What is still to come, or how it ended. */
export function nextBeats(found: Case): Beat[] {
  const { order, ruling } = found;
  const payment = {
    title: t('执行裁定', 'Carry out the ruling'),
    detail: t('裁定生效后，任何一方均可执行。', 'Once the ruling is final, either side can carry it out.'),
  };
  switch (stageOf(found)) {
    case 'CLOSED': {
      const outcome = outcomeOf(found);
      const detail = outcome && outcomeText(outcome);
      if (found.deposit) return withdrawal(found) ? [] : [{ title: t('投诉已处理', 'The complaint was closed') }];
      if (order.status === 'DELIVERY_ACCEPTED')
        return [
          {
            title: withdrawal(found)
              ? t('结算', 'Settlement')
              : t('投诉被驳回，等待结算', 'Dismissed; the order can be settled'),
            detail,
            state: 'now',
          },
        ];
      return [{ title: t('款项已付清', 'The money was paid out'), detail, ms: order.settled_ms }];
    }
    case 'FINAL':
      return [{ ...payment, state: 'now' }];
    case 'DECIDED': {
      const detail = t(
        '可申诉一次。届时无人申诉的，裁定生效。',
        'There is one appeal. If nobody appeals by then, the ruling is final.',
      );
      return [
        { title: t('申诉期', 'Time to appeal'), detail, ms: ruling?.appeal_ends_ms, state: 'now' },
        { ...payment, state: 'later' },
      ];
    }
    default:
      return [...awaitedDecision(found), { ...payment, state: 'later' }];
  }
}
