// An order in words: what has happened, and what happens next.
import { get, hasPassed, hasRules4, money, t, type Beat } from '../../frame';
import { isDisputed, sellsOwnership, wasDisputed } from '../../frame/refunds';
import { nextBeats, withdrawal } from '../disputes/story';
import type { Order } from '../records/records';
import { rowsOf, type JournalRow, type Sheet } from '../records/tables';
import { depositEnding, depositSteps } from './deposit-story';
import { awaitedKey, sealedBeats } from './sealed-story';
import { complaintDeadline, deliveryDeadline, division, orderedPrice, type OrderView, type Times } from './view';

/** The order's record lacks these times. The story can do without them, so a failure gives none. */
export async function loadTimes({ id, asset, buyer, placed_ms }: Order): Promise<Times> {
  const from = new Date(Number(placed_ms)).toISOString();
  const query = { asset, party: buyer, from, kind: 'delivery,acceptance,complaint,refund', limit: 200 };
  const rows = rowsOf<JournalRow>(await get<Sheet>('/v1/journal', query).catch(() => undefined), 'journal');
  return Object.fromEntries(rows.flatMap((row) => (row.subject === id ? [[row.kind, row.time]] : [])).reverse());
}

function lateDelivery({ order, sealed }: OrderView): Beat {
  const sealedCause = sealed?.root
    ? t(
        '卖方未按期公布密钥，买方可取消订单。',
        'The seller did not release the key in time, so the buyer can cancel the order.',
      )
    : t(
        '加密副本未按期确认，买方可取消订单。',
        'The sealed copy was not confirmed in time, so the buyer can cancel the order.',
      );
  return {
    title: t('收回款项', 'Take the money back'),
    party: order.buyer,
    detail: sealed
      ? sealedCause
      : t('卖方未按期交付，买方可取消订单。', 'The seller did not deliver in time, so the buyer can cancel the order.'),
  };
}

function awaitedDelivery({ order, calls }: OrderView): Beat {
  const ms = order.delivery_deadline_ms;
  if (calls) {
    const detail = t('买方首次调用时，订单自动交付并结算。', 'The buyer’s first call delivers and settles the order.');
    return { title: t('首次调用', 'First call'), party: order.buyer, ms, detail };
  }
  return {
    title: t('交付', 'Delivery'),
    party: order.seller,
    ms,
    detail: t(
      '卖方逾期未交付的，买方可收回款项。',
      'If the seller does not deliver in time, the buyer can take the money back.',
    ),
  };
}

function settlement(view: OrderView): Beat {
  const title = t('结算', 'Settlement');
  if (sellsOwnership(view))
    return {
      title,
      detail: t('结算后卖方收款，买方取得所有权。', 'Settling pays the seller, and makes the buyer the owner.'),
    };
  if (view.plan?.subscription)
    return {
      title,
      detail: t('结算后即可下载许可包含的各版。', 'Settling opens all editions that the licence includes.'),
    };
  if (view.calls && hasRules4()) return { title, detail: t('结算后即可调用。', 'Settling lets the calls begin.') };
  return {
    title,
    detail: t(
      '结算后卖方收款，买方取得使用权和凭证。',
      'Settling pays the seller, and gives the buyer its licence and voucher.',
    ),
  };
}

const acceptance = (view: OrderView): Beat => ({
  title: view.sealed ? t('解密并核对文件', 'Open and check the file') : t('验收或投诉', 'Accept or complain'),
  party: view.order.buyer,
  ms: complaintDeadline(view),
  detail: view.sealed
    ? t(
        '内容不符的，举证后立即退款。验收后不能再举证或投诉，逾期视为验收。',
        'Wrong content is refunded as soon as it is proven. Accepting ends the right to prove or complain, and silence counts as acceptance.',
      )
    : t('验收后不能再投诉，逾期视为验收。', 'Accepting ends the right to complain. Silence counts as acceptance.'),
});

const confirmation = (view: OrderView): Beat => ({
  ...acceptance(view),
  title: t('确认续订', 'Confirmation of the renewal'),
  detail: t('确认后，新的期限接在现有许可之后。', 'Confirming adds the new term to the running licence.'),
});

/** The steps that are left, the present one first. */
export function stepsAhead(view: OrderView): Beat[] {
  if (isDisputed(view)) return nextBeats(view);
  if (view.deposit?.status === 'DEPOSIT_OPEN') return depositSteps(view.deposit, view.account);
  switch (view.order.status) {
    case 'FUNDED':
      if (hasPassed(deliveryDeadline(view))) return [lateDelivery(view)];
      if (view.calls) return [awaitedDelivery(view)];
      return [...(view.sealed ? awaitedKey(view) : [awaitedDelivery(view)]), acceptance(view), settlement(view)];
    case 'DELIVERED':
      if (hasPassed(complaintDeadline(view))) return [settlement(view)];
      return view.onlyExtends ? [confirmation(view)] : [acceptance(view), settlement(view)];
    case 'DELIVERY_ACCEPTED':
      return [settlement(view)];
    default:
      return [];
  }
}

/** The refund or the settlement, after which a deposit still runs. */
function closing(view: OrderView, times: Times = {}): Beat | undefined {
  const { order } = view;
  const refund = division(view)?.back;
  const returned = refund ? t(`${money(refund)} 已退回买方。`, `${money(refund)} went back to the buyer. `) : '';
  const title = view.sealed?.proven_bad ? t('已退款', 'Refunded') : t('已取消', 'Cancelled');
  if (order.status === 'REFUNDED') return { title, ms: times.refund, detail: returned };
  if (order.status !== 'SETTLED') return undefined;
  const sum = money(order.price);
  const paid = order.paid.length ? t(`已支付 ${sum}。`, `${sum} was paid out. `) : '';
  const kept = view.deposit ? t(`${sum} 作为预付款继续托管。`, `${sum} stayed in escrow as a deposit. `) : '';
  const got = sellsOwnership(view)
    ? t('买方已取得所有权。', 'The buyer became the owner.')
    : t('买方已取得使用权。', 'The buyer received its licence.');
  const outcome = view.deposit ? t('许可生效', 'Licence granted') : t('已结算', 'Settled');
  return { title: outcome, ms: order.settled_ms, detail: returned + paid + kept + got };
}

/** The last step of an order that has ended. */
export const ending = (view: OrderView) =>
  (view.deposit && depositEnding(view.deposit, view.account)) ?? refundBeat(view) ?? closing(view);

function complaintBeats(view: OrderView, times: Times): Beat[] {
  const ms = view.dispute?.complaint?.time_ms ?? times.complaint;
  const opened = { title: t('已投诉', 'Complained'), party: view.order.buyer, ms };
  if (isDisputed(view)) return [opened];
  return [opened, withdrawal(view) ?? { title: t('投诉已处理', 'The complaint was closed') }];
}

function refundBeat({ refund }: OrderView): Beat | undefined {
  const sum = money(refund?.refunded);
  const detail = t(
    `卖方共退还 ${sum}，许可继续有效。`,
    `The seller has given back ${sum} in all. The licence runs on.`,
  );
  return refund && { title: t('卖方退款', 'Refund'), party: refund.seller, ms: refund.refunded_ms, detail };
}

export function story(view: OrderView, times: Times = {}): Beat[] {
  const { order, deposit } = view;
  const price = orderedPrice(view);
  const escrow = price && t(`${money(price)} 转入托管。`, `${money(price)} went into escrow.`);
  const ordered = view.holding?.renews ? t('已下单续订', 'Renewal ordered') : t('已下单', 'Ordered');
  const beats: Beat[] = [{ title: ordered, party: order.buyer, ms: order.placed_ms, detail: escrow }];
  if (view.sealed) beats.push(...sealedBeats(view, times));
  else if (order.delivered) beats.push({ title: t('已交付', 'Delivered'), party: order.seller, ms: times.delivery });
  const complaint = wasDisputed(view) ? complaintBeats(view, times) : [];
  if (order.complaint) beats.push(...complaint);
  else if (times.acceptance || order.status === 'DELIVERY_ACCEPTED')
    beats.push({ title: t('已验收', 'Accepted'), party: order.buyer, ms: times.acceptance });
  const ahead = stepsAhead(view).map((beat, index): Beat => ({ state: index ? 'later' : 'now', ...beat }));
  const afterwards = deposit ? [...(order.complaint ? [] : complaint), depositEnding(deposit, view.account)] : [];
  return [...beats, closing(view, times), refundBeat(view), ...afterwards, ...ahead].filter((beat) => !!beat);
}
