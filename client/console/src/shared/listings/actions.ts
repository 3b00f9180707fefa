// What buyers, sellers and the exchange can do with a listing, and each side's turn in a negotiation.
import type { wire } from '@sanquan/client';
import { h } from 'vue';
import { go, link, parseMoney, t } from '../../frame';
import { action, just, makeReference, priceField, primary, withReason, type Action, type Form } from '../forms/form';
import { loadListing, myId, type Listing, type Negotiation } from '../records/records';
import ListingChecks from './ListingChecks.vue';
import { orderForm } from './order-form';

const priceForm = (currency: string, message: wire.Negotiate): Form => ({
  fields: [priceField(currency)],
  next: link(message.message === 'REQUEST' ? 'purchases' : 'products', 'offers'),
  operations: ({ price }) => [{ negotiate: { ...message, price: parseMoney(price, currency) } }],
});

export const proposePrice = ({ id, terms }: Listing) =>
  action(t('议价', 'Propose a price'), () =>
    priceForm(terms.price?.currency ?? 'CNY', { listing: id, message: 'REQUEST', reference: makeReference() }),
  );

export const approve = (listing: string) =>
  primary(t('审核通过', 'Approve'), async () => ({
    view: () => h(ListingChecks, { listing }),
    record: { ...(await loadListing(listing)).terms, reference: undefined, grant: undefined, mode: undefined },
    ...just({ change_listing: { listing, change: 'APPROVE' } }),
  }));

export const refuse = (listing: string) =>
  action(t('驳回', 'Refuse'), () =>
    withReason((reason) => ({ change_listing: { listing, change: 'DELIST', reason } })),
  );

function sellerActions({ id: listing, status }: Listing): Action[] {
  const change = (label: string, to: wire.ChangeListing['change']) =>
    action(label, () => just({ change_listing: { listing, change: to } }));
  const delist = change(t('摘牌', 'Delist'), 'DELIST');
  if (status === 'LISTED') return [change(t('暂停', 'Pause'), 'PAUSE'), delist];
  if (status === 'PAUSED') return [change(t('恢复', 'Resume'), 'UNPAUSE'), delist];
  return status === 'COMPLIANCE_CHECK' ? [delist] : [];
}

export function listingActions(listing: Listing): Action[] {
  const { price, exchange } = listing.terms;
  if (listing.seller === myId()) return sellerActions(listing);
  if (exchange === myId())
    return listing.status === 'COMPLIANCE_CHECK' ? [approve(listing.id), refuse(listing.id)] : [];
  if (listing.effective_status !== 'LISTED') return [];
  // A page makes no calls. The product's page names the program that orders and makes them.
  const order = primary(t('下单', 'Order'), async () =>
    listing.calls ? go('product', listing.id) : orderForm(listing),
  );
  return price ? [order, proposePrice(listing)] : [order];
}

/** The product's page knows whether the buyer would buy or renew. */
function offerActions({ id: negotiation, listing, consumer }: Negotiation): Action[] {
  if (consumer === myId()) return [primary(t('查看报价', 'See the offer'), async () => go('product', listing))];
  const withdraw = action(t('撤回报价', 'Withdraw the offer'), () =>
    withReason((reason) => ({ negotiate: { negotiation, listing, message: 'TERMINATE', reason } })),
  );
  return [withdraw];
}

export function negotiationActions(negotiation: Negotiation, isPrivateOffer = false): Action[] {
  const { id, listing, state, price } = negotiation;
  const isBuyer = negotiation.consumer === myId();
  if (state === 'TERMINATED' || negotiation.used) return [];
  if (isPrivateOffer) return offerActions(negotiation);
  if (state === 'FINALIZED') {
    return isBuyer
      ? [
          primary(t('按议定价下单', 'Order at this price'), async () =>
            orderForm(await loadListing(listing), negotiation),
          ),
        ]
      : [];
  }
  const about = { negotiation: id, listing };
  const say = (label: string, message: wire.Negotiate['message']) =>
    primary(label, () => just({ negotiate: { ...about, message } }));
  const agree = say(t('同意此价', 'Agree'), isBuyer ? 'ACCEPT' : 'AGREE');
  const counter = action(t('还价', 'Counter'), () =>
    priceForm(price.currency, { ...about, message: isBuyer ? 'REQUEST' : 'OFFER' }),
  );
  const turns: Record<string, Action[]> = isBuyer
    ? { OFFERED: [agree, counter], AGREED: [say(t('确认协议', 'Confirm'), 'VERIFY')] }
    : { REQUESTED: [agree, counter], ACCEPTED: [agree], VERIFIED: [say(t('完成磋商', 'Conclude'), 'CONCLUDE')] };
  const end = action(t('终止磋商', 'Break off'), () =>
    withReason((reason) => ({ negotiate: { ...about, message: 'TERMINATE', reason } })),
  );
  return [...(turns[state] ?? []), end];
}
