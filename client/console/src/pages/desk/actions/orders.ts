// The life of an order. These functions only choose which buttons to show; the ledger's rules decide.
import { assetTitle, downloadProof, findRow, duration, money, t } from '../../../frame';
import { attest } from '../../policy/statement';
import {
  action,
  DAY_MS,
  daysField,
  daysMs,
  evidenceField,
  inDays,
  just,
  makeReference,
  primary,
  reasonField,
  withReason,
} from '../forms/form';
import type { Action, Field, Form } from '../forms/form';
import { loadOrder, myId, type Listing, type Money, type Negotiation, type Order, type PaymentTerms } from '../records';

export const priceText = (price?: Money) => (price ? money(price) : t('免费', 'Free'));

function purposeField(purposes: string[]): Field {
  const field = { name: 'purpose', label: t('用途', 'Purpose') };
  if (!purposes.length) return { ...field, optional: true };
  return { ...field, initial: purposes[0], choices: purposes.map((value) => ({ value, label: value })) };
}

export function orderForm({ id, terms, acceptance_ms_max }: Listing, negotiation?: Negotiation): Form {
  const price = negotiation?.price ?? terms.price;
  const [title, term] = [assetTitle(terms.asset), duration(Number(terms.licence_term_ms))];
  const escrow = price
    ? t(
        `下单后 ${money(price)} 转入托管，结算时才付给卖方。`,
        ` ${money(price)} stays in escrow until the order is settled.`,
      )
    : '';
  return {
    note: t(`订购“${title}”的使用权，期限 ${term}。`, `You order a licence to use "${title}" for ${term}.`) + escrow,
    record: terms.constraints.length ? { constraints: terms.constraints } : undefined,
    fields: [
      purposeField(terms.purposes),
      {
        name: 'reference',
        label: t('我方单号', 'Your reference'),
        initial: makeReference(),
        hint: t('同一单号不会重复扣款。', 'One reference is never charged twice.'),
      },
      daysField('delivery', t('交付期限', 'Time to deliver'), 3, 300),
      daysField(
        'acceptance',
        t('此后的验收期限', 'Further time to accept'),
        7,
        Number(acceptance_ms_max ?? 30 * DAY_MS) / DAY_MS,
      ),
    ],
    tab: 'orders',
    operations({ purpose, reference, delivery, acceptance }) {
      const due = inDays(delivery);
      const deadlines = { delivery_deadline_ms: due, acceptance_deadline_ms: String(Number(due) + daysMs(acceptance)) };
      return [
        {
          place_order: {
            client_reference: reference,
            listing: id,
            negotiation: negotiation?.id,
            price,
            purpose,
            ...deadlines,
          },
        },
      ];
    },
  };
}

export const deliver = (order: string) =>
  primary(t('交付', 'Deliver'), async () => ({
    record: { order, buyer: (await loadOrder(order)).buyer },
    note: t(
      '请通过双方约定的渠道发送文件，并在此选择同一份文件。',
      'Send the file to the buyer as you agreed, and choose the same file here.',
    ),
    fields: [{ name: 'delivered', kind: 'file', label: t('交付的文件', 'The file that you sent') }],
    operations: ({ delivered }) => [{ deliver: { order, delivered } }],
  }));

export const accept = (order: string) =>
  primary(t('验收', 'Accept'), async () => {
    const { delivered } = await loadOrder(order);
    const check = (digest: string) =>
      digest !== delivered &&
      t(
        '此文件与卖方登记交付的不一致。请重新选择，或在期限内投诉。',
        'This is not the file that the seller recorded. Choose another, or complain before the deadline.',
      );
    return {
      note: t('验收后不能再投诉。', 'Once you accept, you can no longer complain.'),
      fields: [{ name: 'received', kind: 'file', label: t('收到的文件', 'The file that you received'), check }],
      operations: ({ received }) => [{ accept_delivery: { order, received } }],
    };
  });

export const complain = (order: string) =>
  action(t('投诉', 'Complain'), () => ({
    note: t(
      '请同时将理由和材料送交交易中心。处理期间，款项继续托管。',
      'Also send your reason and evidence to the exchange. The money stays in escrow while it decides.',
    ),
    fields: [reasonField(), evidenceField()],
    operations: ({ reason, evidence }) => [{ complain: { order, reason, evidence } }],
  }));

async function loadComplaint(order: string) {
  const { asset, buyer, seller, price, complaint } = await loadOrder(order);
  return { asset, buyer, seller, price, evidence: complaint };
}

export function decideComplaint(order: string): Action[] {
  const decide = (label: string, refund: boolean) =>
    action(label, async () => ({
      record: await loadComplaint(order),
      ...withReason((reason) => ({ resolve_complaint: { order, reason, refund } })),
    }));
  const panel = findRow('form', 'dispute-panel') ? [attest('dispute-panel', { of: `order/${order}` })] : [];
  return [
    decide(t('退款给买方', 'Refund the buyer'), true),
    decide(t('驳回投诉', 'Dismiss the complaint'), false),
    ...panel,
  ];
}

export const settle = (order: string) => primary(t('结算', 'Settle'), () => just({ settle_order: { order } }));
export const cancel = (order: string) =>
  action(t('取消并退款', 'Cancel and refund'), () => withReason((reason) => ({ cancel_order: { order, reason } })));
const issueVoucher = (order: string) =>
  action(t('发放凭证', 'Issue the voucher'), () => just({ issue_voucher: { order } }));

const saveVoucher = ({ id }: Order) =>
  action(t('下载凭证', 'Download the voucher'), () => downloadProof(`${id}.voucher`, '/v1/proofs/trade', { id }));

const recordApplication = (order: Order) =>
  action(t('登记应用成果', 'Record an application'), () => ({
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

export function orderActions(order: Order, { complaint_deadline_ms, hold }: PaymentTerms = {}): Action[] {
  const { id } = order;
  const [isBuyer, isSeller, isExchange] = [order.buyer, order.seller, order.exchange].map((party) => party === myId());
  const isPast = (deadline: string) => Date.now() > Number(deadline);
  const settling = !hold && (isBuyer || isSeller || isExchange) ? [settle(id)] : [];
  const refund = isBuyer && hold && !hold.until_ms ? [cancel(id)] : [];
  switch (order.status) {
    case 'FUNDED':
      if (isPast(order.delivery_deadline_ms)) return isBuyer || isSeller ? [cancel(id)] : [];
      return isSeller ? [deliver(id), cancel(id)] : [];
    case 'DELIVERED':
      if (isPast(complaint_deadline_ms ?? order.acceptance_deadline_ms)) return [...settling, ...refund];
      return isBuyer ? [accept(id), complain(id), ...refund] : [];
    case 'DELIVERY_ACCEPTED':
      return [...settling, ...refund];
    case 'COMPLAINED':
      return isExchange ? decideComplaint(id) : refund;
    case 'SETTLED': {
      const mayIssue = isExchange || ((isBuyer || isSeller) && isPast(order.acceptance_deadline_ms));
      return [
        saveVoucher(order),
        ...(mayIssue && !order.voucher ? [issueVoucher(id)] : []),
        ...(isBuyer ? [recordApplication(order)] : []),
      ];
    }
    default:
      return [];
  }
}
