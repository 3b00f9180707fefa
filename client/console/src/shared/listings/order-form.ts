// An order with the buyer's own deadlines, at the listed price or a negotiated one.
import { type api, orderPrice } from '@sanquan/client';
import { assetTitle, duration, get, link, money, t } from '../../frame';
import { DAY_MS, daysField, daysMs, inDays, type Field, type Form } from '../forms/form';
import { myId, type Listing, type Negotiation } from '../records/records';
import { loadHolding, type Holding } from './holding';

function purposeField(purposes: string[]): Field {
  const field = { name: 'purpose', label: t('用途', 'Purpose') };
  if (!purposes.length) return { ...field, optional: true };
  return { ...field, initial: purposes[0], choices: purposes.map((value) => ({ value, label: value })) };
}

/** As with `sanquan buy`, only a reference that the buyer chooses pays for an asset a second time. */
function referenceField({ reference, order, isAlreadyBought }: Holding): Field {
  const field = { name: 'reference', label: t('我方单号', 'Your reference') };
  if (order || isAlreadyBought)
    return {
      ...field,
      hint: t(
        '贵方已订购或持有此数据。如需再次购买，请填写新的单号。',
        'You have already ordered or licensed this data. Enter a new reference to buy it again.',
      ),
    };
  return { ...field, initial: reference, hint: t('同一单号不会重复扣款。', 'One reference is never charged twice.') };
}

export async function orderForm({ id, terms, acceptance_ms_max }: Listing, negotiation?: Negotiation): Promise<Form> {
  const { about } = await get<api.ListingAnswer>(`/v1/market/listings/${id}`);
  const price = orderPrice(negotiation?.price ?? terms.price, about?.first_fee);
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
      referenceField(await loadHolding(id, myId())),
      daysField('delivery', t('交付期限', 'Time to deliver'), 3, 300),
      daysField(
        'acceptance',
        t('此后的验收期限', 'Further time to accept'),
        7,
        Number(acceptance_ms_max ?? 30 * DAY_MS) / DAY_MS,
      ),
    ],
    next: link('purchases', 'orders'),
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
