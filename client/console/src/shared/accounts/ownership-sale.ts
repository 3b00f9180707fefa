// The sale of a whole asset. One side offers it as a draft, and it happens when everybody has signed.
import { get, parseMoney, t } from '../../frame';
import type { SaleTerms } from '../../frame/burdens';
import { action, makeReference, priceField, type Field, type Form } from '../forms/form';
import { myId, type Asset } from '../records/records';

async function saleForm(code: string, side: 'seller' | 'buyer' | 'broker'): Promise<Form> {
  const path = `/v1/assets/${encodeURIComponent(code)}`;
  const [{ asset }, terms] = await Promise.all([get<Asset>(path), get<SaleTerms>(`${path}/sale`)]);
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
  return {
    note: t('整项资产与价款同时易手。', 'The whole asset and the price change hands at once.'),
    fields: [...(side === 'buyer' ? [] : [buyerField]), priceField('CNY')],
    // Under mandates the exchange signs for both sides.
    signers: ({ buyer = myId() }) => (side === 'broker' ? [] : [...owners, buyer]),
    operations: ({ buyer = myId(), price }) => [{ trade_ownership: { ...sale, buyer, price: parseMoney(price) } }],
  };
}

export const sellOwnership = (code: string) =>
  action(t('转让所有权', 'Sell ownership'), () => saleForm(code, 'seller'));
export const bidForOwnership = (code: string) =>
  action(t('求购所有权', 'Offer to buy ownership'), () => saleForm(code, 'buyer'));
export const bookSale = (code: string) =>
  action(t('依委托成交', 'Book a sale under mandates'), () => saleForm(code, 'broker'));
