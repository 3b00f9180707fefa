// The life of an order. These functions only choose which buttons to show; the ledger's rules decide.
import { hasPassed, hasRules4, money, t } from '../../frame';
import { fingerprint } from '../../frame/fingerprint';
import { sellsOwnership, WHOLE } from '../../frame/refunds';
import { isUndecided, stageOf } from '../disputes/dispute';
import { withEvidence } from '../disputes/evidence';
import { carryOut, hasRemedy, remedyActions } from '../disputes/remedies';
import { action, just, primary, reasonField, withReason } from '../forms/form';
import type { Action, Field, Form } from '../forms/form';
import { myId, type Money, type Order } from '../records/records';
import { saveTradeVoucher } from '../vouchers/trade-voucher';
import { recall } from './notes';
import { refundActions } from './refund';
import {
  complaintDeadline,
  deliveredAnother,
  deliveryDeadline,
  loadContact,
  loadOrderView,
  type Contact,
  type OrderView,
} from './view';

export const priceText = (price?: Money) => (price ? money(price) : t('免费', 'Free'));

export const anotherFileText = () =>
  t(
    '卖方登记交付的文件与下单时登记的指纹不符，可能不是所订购的数据。',
    'The file that the seller recorded as delivered differs from the registered fingerprint. It may not be the data that was ordered.',
  );

function howToDeliver({ service }: Contact): string {
  return service
    ? t(
        `买方从贵方的下载服务（${service}）取件时，交付会自动登记。仅在通过其他途径发送文件时才需填写本表。`,
        `Your download service at ${service} records the delivery when the buyer fetches the file. Use this form only if you sent it in another way.`,
      )
    : t(
        '贵方未开通下载服务，账本上也没有买方的地址。请通过交易中心联系买方，发送文件后在此选择同一份文件。',
        'You have no download service, and the ledger holds no address of the buyer. Reach the buyer through the exchange, send the file, and choose the same file here.',
      );
}

export const deliver = (order: string) =>
  primary(t('交付', 'Deliver'), async () => {
    const { order: record, ordered_content, calls } = await loadOrderView(order);
    if (calls) return just({ deliver: { order, delivered: ordered_content } });
    const warn = (digest: string) =>
      Boolean(ordered_content && digest !== ordered_content) &&
      t(
        '此文件与该资产登记的指纹不符。买方会看到这一点，并可投诉。',
        'This file differs from the asset’s registered fingerprint. The buyer will see that, and can complain.',
      );
    return {
      record: { asset: record.asset, buyer: record.buyer },
      note: howToDeliver(await loadContact(record)),
      fields: [{ name: 'delivered', kind: 'file', label: t('交付的文件', 'The file that you sent'), warn }],
      operations: ({ delivered }) => [{ deliver: { order, delivered } }],
    };
  });

function receivedField(view: OrderView): Field {
  const check = (digest: string) =>
    digest !== view.order.delivered &&
    t(
      '此文件与卖方登记交付的不一致。请重新选择，或在期限内投诉。',
      'This is not the file that the seller recorded. Choose another, or complain before the deadline.',
    );
  const warn = () => deliveredAnother(view) && anotherFileText();
  return { name: 'received', kind: 'file', label: t('收到的文件', 'The file that you received'), check, warn };
}

/** The same signature settles the order, unless its price is held. A file that this browser has checked need not be chosen again. */
export const accept = (order: string, label = t('验收并付款', 'Accept and pay')) =>
  primary(label, async () => {
    const view = await loadOrderView(order);
    const operations: Form['operations'] = ({ received = view.order.delivered }) => [
      { accept_delivery: { order, received } },
      ...(view.hold ? [] : [{ settle_order: { order } }]),
    ];
    const note = t('验收后不能再投诉。', 'Once you accept, you can no longer complain.');
    const differences = recall('differs', order);
    if (differences) return { note: differences + t('', ' ') + note, fields: [], operations };
    if (view.calls || view.onlyExtends || recall('checked', order) === view.order.delivered) return { operations };
    return { note, fields: [receivedField(view)], operations };
  });

/** The ledger demands evidence. Without a file, the fingerprint of what arrived serves, or that of the reason. */
export const complain = (order: string, arrived?: string) =>
  action(t('投诉', 'Complain'), () =>
    withEvidence(
      order,
      {
        note: t(
          '卖方、交易中心和评审组都会看到理由。处理期间，款项继续托管。',
          'The seller, the exchange and any panel will read your reason. The money stays in escrow until they decide.',
        ),
        fields: [
          {
            ...reasonField(),
            initial:
              recall('differs', order) &&
              t('文件与已签署的检查结果或样例不符。', 'The file differs from its signed inspection or its sample.'),
          },
        ],
        operations: ({ reason, evidence }) => [
          { complain: { order, reason, evidence: evidence || arrived || fingerprint(reason) } },
        ],
      },
      { withData: true },
    ),
  );

export function acceptanceOf({ order, hold, onlyExtends }: OrderView): Action {
  if (hold) return accept(order.id, t('验收', 'Accept'));
  return accept(order.id, onlyExtends ? t('确认续订', 'Confirm the renewal') : undefined);
}

export const settle = (order: string) => primary(t('结算', 'Settle'), () => just({ settle_order: { order } }));
export const cancel = (order: string) =>
  action(t('取消并退款', 'Cancel and refund'), () => withReason((reason) => ({ cancel_order: { order, reason } })));
const issueVoucher = (order: string) =>
  action(t('发放凭证', 'Issue the voucher'), () => just({ issue_voucher: { order } }));

const saveVoucher = ({ id }: Order) => action(t('下载凭证', 'Download the voucher'), () => saveTradeVoucher(id));

const recordApplication = (order: Order) =>
  action(t('记录使用成效', 'Record how you used it'), () => ({
    fields: [
      { name: 'title', label: t('成果名称', 'What you built') },
      {
        name: 'published',
        label: t('是否公开发布', 'Published'),
        choices: [
          { value: 'no', label: t('否', 'No') },
          { value: 'yes', label: t('是', 'Yes') },
        ],
      },
      { name: 'output', kind: 'file', label: t('成果文件', 'Its file') },
    ],
    operations: ({ title, output, published }) => [
      {
        record_application: {
          order: order.id,
          title: { [t('zh', 'en')]: title },
          purpose: order.purpose,
          output,
          published: published === 'yes',
        },
      },
    ],
  }));

function stepActions(view: OrderView, verdicts: Action[]): Action[] {
  const { order, hold, ruling } = view;
  const { id } = order;
  const [isBuyer, isSeller, isExchange] = [order.buyer, order.seller, order.exchange].map((party) => party === myId());
  const settling = !hold && (isBuyer || isSeller || isExchange) ? [settle(id)] : [];
  const refund = isBuyer && hold && hold.then !== 'DECISION_AWAITED' && !hold.until_ms ? [cancel(id)] : [];
  switch (order.status) {
    case 'FUNDED':
      if (hasPassed(deliveryDeadline(view))) return isBuyer || isSeller ? [cancel(id)] : [];
      if (isBuyer && !order.price && hasRules4()) return [cancel(id)];
      return isSeller ? [...(view.sealed || view.calls ? [] : [deliver(id)]), cancel(id)] : [];
    case 'DELIVERED':
      if (hasPassed(complaintDeadline(view))) return [...settling, ...refund];
      return isBuyer ? [...verdicts, ...refund] : [];
    case 'DELIVERY_ACCEPTED':
      return [...settling, ...refund];
    case 'COMPLAINED':
      if (view.sealed && isUndecided(view)) return [...settling, ...refund];
      if (stageOf(view) !== 'FINAL') return refund;
      if (hold && ruling?.refund_basis_points !== WHOLE) return refund;
      return isBuyer || isSeller || isExchange ? [carryOut(view)] : [];
    case 'SETTLED': {
      if (sellsOwnership(view)) return [saveVoucher(order)];
      const mayIssue = isExchange || ((isBuyer || isSeller) && hasPassed(order.acceptance_deadline_ms));
      return [
        ...(hasRemedy(view, 'complain') ? [complain(id)] : []),
        saveVoucher(order),
        ...refundActions(view),
        ...(mayIssue && !order.voucher ? [issueVoucher(id)] : []),
        ...(isBuyer && view.deposit?.status !== 'DEPOSIT_RETURNED' ? [recordApplication(order)] : []),
      ];
    }
    default:
      return [];
  }
}

/** `verdicts` are the buyer's answers to a delivery. */
export const orderActions = (view: OrderView, verdicts = [acceptanceOf(view), complain(view.order.id)]) => [
  ...remedyActions(view),
  ...stepActions(view, verdicts),
];
