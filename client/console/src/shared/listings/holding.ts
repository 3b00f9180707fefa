// What a buyer already has of a listing's asset. The node remembers purchases, so every program finds the same order.
import { references, type api } from '@sanquan/client';
import { get, Problem } from '../../frame';
import { accessCode } from '../downloads/entitlement';
import { loadOrderView } from '../orders/view';
import { loadRecord, RECORDS_MAX, type Order } from '../records/records';

const LICENCE_OVER = ['GRANT_EXPIRED', 'GRANT_REVOKED', 'USE_COUNT_EXCEEDED'];

export interface Holding {
  /** The ledger takes one order under it, so that neither a retry, a second tab nor another program pays again. */
  reference: string;
  /** An order that is open, or whose licence runs. */
  order?: string;
  /** The buyer got the asset in another way: from another listing, under a reference of its own, or by a grant. */
  isAlreadyBought: boolean;
  /** The last order, if it was refunded or its licence is over. A new one pays again. */
  ended?: Order;
  /** The lowest price that the seller has offered this buyer, or agreed with it. */
  agreed?: api.AgreedPrice;
}

async function loadOwn(listing: string): Promise<Holding> {
  const { already_bought, reference, order, agreed } = await get<api.OwnPurchase>(
    `/v1/market/listings/${encodeURIComponent(listing)}/purchase`,
  );
  return { reference, order: order || undefined, isAlreadyBought: already_bought, agreed: agreed ?? undefined };
}

const hasEnded = async ({ status, usage_grant }: Order) =>
  status === 'REFUNDED' || (status === 'SETTLED' && LICENCE_OVER.includes(await accessCode(usage_grant)));

/** The order that the buyer has placed under this reference. */
export const findOrder = (buyer: string, reference: string) =>
  loadRecord<api.ReferenceRecord>(`reference/${buyer}/order/${reference}`).then(
    ({ subject }) => subject,
    (error) => (error instanceof Problem && error.status === 404 ? undefined : Promise.reject(error)),
  );

/** It counts as the node does for `sanquan buy` (node/gateway/views/market/own_purchase.cc). */
async function unusedReference(buyer: string, asset: string): Promise<string> {
  let number = 1;
  while (number < RECORDS_MAX && (await findOrder(buyer, references.purchase(asset, String(number))))) number++;
  return references.purchase(asset, String(number));
}

export async function loadHolding(listing: string, buyer: string): Promise<Holding> {
  const own = await loadOwn(listing);
  if (!own.order || own.isAlreadyBought) return own;
  const { order } = await loadOrderView(own.order);
  if (!(await hasEnded(order))) return own;
  const reference = await unusedReference(buyer, order.asset);
  // The count would have skipped an order that was placed meanwhile, and the next number would pay a second time.
  const now = await loadOwn(listing);
  return now.order === own.order ? { reference, isAlreadyBought: false, ended: order, agreed: now.agreed } : now;
}
