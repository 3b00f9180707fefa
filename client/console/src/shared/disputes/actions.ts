// What each party can do in a dispute. These functions only choose the buttons; the ledger's rules decide.
import type { wire } from '@sanquan/client';
import { money, t } from '../../frame';
import { fingerprint } from '../../frame/fingerprint';
import { priceOf, ruledIn, WHOLE, type Case } from '../../frame/refunds';
import {
  action,
  answersTo,
  basisPoints,
  just,
  makeReference,
  primary,
  reasonField,
  withReason,
  type Action,
  type Answers,
  type Field,
  type Form,
} from '../forms/form';
import { myId } from '../records/records';
import { isUndecided, loadCase, outcomeText, sittingPanel, stageOf } from './dispute';
import { withEvidence } from './evidence';
import { refundFields, refundPreview } from './opinion';
import { carryOut, hasRemedy, remedyActions } from './remedies';

const SEATS_MIN = 3;

/** Call it when a form opens, so that sending the form twice files once. */
function filing(form: string, order: string, terms: (answers: Answers) => wire.MakeStatement): Form['operations'] {
  const reference = makeReference();
  return (answers) => [{ make_statement: { form, subject: `order/${order}`, reference, ...terms(answers) } }];
}

/** These forms demand evidence. Without a file, the fingerprint of the stated value serves. */
const stating = (name: string, value: string, evidence: string): wire.MakeStatement => ({
  values: [{ name, value }],
  evidence: evidence || fingerprint(value),
});

const pleaForm = (form: string, order: string, note: string): Form =>
  withEvidence(order, {
    note,
    fields: [reasonField()],
    operations: filing(form, order, ({ reason, evidence }) => stating('reason', reason, evidence)),
  });

const convene = (order: string) =>
  primary(t('组成评审组', 'Convene a panel'), () => {
    const seats = Array.from(
      { length: SEATS_MIN },
      (_, index): Field => ({
        name: `seat#seat${index}`,
        kind: 'party',
        label: t(`成员 ${index + 1}`, `Member ${index + 1}`),
        many: index === SEATS_MIN - 1,
      }),
    );
    return {
      note: t(
        '评审组由 3、5 或 7 家机构组成。买方、卖方、交易中心、数据所有权人和原评审组成员不得担任。',
        'A panel has 3, 5 or 7 organisations. The buyer, the seller, the exchange, the data’s owners and members of an earlier panel cannot sit on it.',
      ),
      fields: seats,
      operations: filing('dispute-panel', order, (answers) => ({
        addressees: [...new Set(answersTo(answers, 'seat'))].sort(),
      })),
    };
  });

const giveOpinion = (found: Case) =>
  primary(t('发表评审意见', 'Give your opinion'), () => {
    const price = priceOf(found);
    return withEvidence(found.order.id, {
      note: t(
        `争议金额为 ${money(price)}。应向买方退还多少？裁定取多数成员支持的最高退款额，意见提交后不能更改。`,
        `The sum in dispute is ${money(price)}. How much should the buyer get back? The ruling is the highest refund that a majority supports, and you cannot change your opinion later.`,
      ),
      fields: refundFields(price),
      preview: refundPreview(price),
      operations: filing('dispute-opinion', found.order.id, ({ percent, evidence }) =>
        stating('refund_basis_points', String(basisPoints(percent)), evidence),
      ),
    });
  });

export function decideComplaint(order: string): Action[] {
  const decide = (label: string, refund: boolean) =>
    action(label, async () =>
      withReason(
        (reason) => ({ resolve_complaint: { order, reason, refund } }),
        outcomeText(ruledIn(await loadCase(order), refund ? WHOLE : 0)),
      ),
    );
  return [decide(t('退款给买方', 'Refund the buyer'), true), decide(t('驳回投诉', 'Dismiss the complaint'), false)];
}

function hearingActions(found: Case, hasStanding: boolean): Action[] {
  const { order, hearing, dispute } = found;
  const isSeated = sittingPanel(found)?.seats.some((seat) => seat.organisation === myId() && !seat.opinion);
  const isFirstAnswer = order.seller === myId() && !dispute?.seller_evidence;
  const label = isFirstAnswer ? t('答辩', 'Answer the complaint') : t('补充证据', 'Add evidence');
  const note = t('各方和评审组都会看到理由。', 'The parties and the panel will read your reason.');
  return [
    ...(isSeated ? [giveOpinion(found)] : []),
    ...(hearing?.may_convene ? [convene(order.id)] : []),
    ...(hearing?.may_resolve ? decideComplaint(order.id) : []),
    ...(hasStanding && dispute
      ? [(isFirstAnswer ? primary : action)(label, () => pleaForm('dispute-evidence', order.id, note))]
      : []),
  ];
}

function stageActions(found: Case, isOwner: boolean): Action[] {
  const { order, ruling } = found;
  const isSide = [order.buyer, order.seller].includes(myId());
  // A deposit has one step for every result, which is among the remedies.
  const mayPay = !found.deposit && (isSide || isOwner || order.exchange === myId());
  const pay = (label: string, isRefund: boolean) =>
    primary(label, () =>
      just(isRefund ? { cancel_order: { order: order.id } } : { settle_order: { order: order.id } }),
    );
  const note = t(
    '只能申诉一次。由未参与原裁定的机构审理，其裁定立即生效，结果也可能对贵方更为不利。',
    'There is only one appeal. Others decide it, and their ruling is final at once. It can also be worse for you.',
  );
  switch (stageOf(found)) {
    case 'CLOSED':
      return mayPay && order.status === 'DELIVERY_ACCEPTED' ? [pay(t('结算', 'Settle'), false)] : [];
    case 'FINAL':
      return mayPay ? [carryOut(found)] : [];
    case 'DECIDED':
      return (found.remedies ? hasRemedy(found, 'appeal') : isSide || (isOwner && ruling?.refund_basis_points))
        ? [action(t('申诉', 'Appeal'), () => pleaForm('dispute-appeal', order.id, note))]
        : [];
    default:
      if (!isUndecided(found)) return hearingActions(found, isSide || isOwner);
      if (!mayPay) return [];
      return [found.sealed ? pay(t('结算', 'Settle'), false) : pay(t('取消并退款', 'Cancel and refund'), true)];
  }
}

/** `isOwner` says that the reader owns a share of the data. */
export const caseActions = (found: Case, isOwner: boolean) => [
  ...stageActions(found, isOwner),
  ...remedyActions(found),
];
