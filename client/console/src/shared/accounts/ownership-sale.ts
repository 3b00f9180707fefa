// The sale of a whole asset. One side offers it as a draft, and it happens when everybody has signed.
import type { api } from '@sanquan/client';
import { get, parseMoney, t } from '../../frame';
import type { SaleTerms } from '../../frame/burdens';
import { action, makeReference, priceField, type Field, type Form } from '../forms/form';
import { loadExchangeField } from '../forms/exchange';
import { myId } from '../records/records';

async function deliveryFields(): Promise<Field[]> {
  const choices = [
    {
      value: 'plain',
      label: t('含交付：价款托管至买方验收', 'Delivered: the price waits until the buyer has checked it'),
    },
    { value: 'sealed', label: t('含密封交付', 'Delivered sealed') },
    {
      value: 'none',
      label: t('不含交付：价款与所有权立即易手', 'Not included: price and ownership change hands at once'),
    },
  ];
  return [
    { name: 'delivery', label: t('数据文件', 'The file'), choices, initial: 'plain', wide: true },
    { ...(await loadExchangeField()), hint: t('受理对交付的投诉。', 'It hears a complaint about the delivery.') },
  ];
}

async function saleForm(code: string, side: 'seller' | 'buyer' | 'broker'): Promise<Form> {
  const path = `/v1/assets/${encodeURIComponent(code)}`;
  const [{ asset }, terms] = await Promise.all([get<api.Asset>(path), get<SaleTerms>(`${path}/sale`)]);
  const owners = asset.owners.map(({ organisation }) => organisation);
  const seller = side === 'seller' ? myId() : owners[0];
  const seen = terms.binding ? { content: terms.content, grants: terms.grants } : {};
  const sale = { asset: code, seller, client_reference: makeReference(), ...seen };
  const buyerField: Field = {
    name: 'buyer',
    kind: 'party',
    label: t('买方', 'Buyer'),
    check: (buyer) => buyer === seller && t('买方不能是卖方本身。', 'The seller cannot be the buyer.'),
  };
  const mayDeliver = terms.delivery_possible && asset.content && side !== 'broker';
  return {
    note: mayDeliver
      ? undefined
      : t(
          '整项资产与价款同时易手，不含数据交付。',
          'The whole asset and the price change hands at once. This sale carries no data.',
        ),
    fields: [
      ...(side === 'buyer' ? [] : [buyerField]),
      priceField('CNY'),
      ...(mayDeliver ? await deliveryFields() : []),
    ],
    // Under mandates the exchange signs for both sides.
    signers: ({ buyer = myId() }) => (side === 'broker' ? [] : [...owners, buyer]),
    operations({ buyer = myId(), price, delivery = 'none', exchange }) {
      const agreed = { ...sale, buyer, price: parseMoney(price) };
      if (delivery === 'none') return [{ trade_ownership: agreed }];
      return [{ order_ownership: { ...agreed, exchange, sealed: delivery === 'sealed' } }];
    },
  };
}

export const sellOwnership = (code: string) =>
  action(t('转让所有权', 'Sell ownership'), () => saleForm(code, 'seller'));
export const bidForOwnership = (code: string) =>
  action(t('求购所有权', 'Offer to buy ownership'), () => saleForm(code, 'buyer'));
export const bookSale = (code: string) =>
  action(t('依委托成交', 'Book a sale under mandates'), () => saleForm(code, 'broker'));
