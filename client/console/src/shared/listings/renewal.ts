// The order that continues a holding. Every program gives it the same reference, so none of them renews twice.
import { renewalReference, type wire } from '@sanquan/client';
import { go } from '../../frame';
import { primary } from '../forms/form';
import { loadOrderView } from '../orders/view';
import { loadLicences } from '../records/editions';
import { loadListing, type Listing } from '../records/records';
import { findOrder } from './holding';
import { loadOffers } from './offers';
import { inOrder } from './products';

export interface Renewal {
  reference: string;
  /** Absent if a subscription follows a licence for one file. It gives more, so its term begins at once. */
  renews?: string;
  /** When the present licence ends. */
  untilMs: string;
  /** The renewal that is already under way. */
  order?: string;
}

/** Nothing unless a licence that the buyer has bought is running, and the plan could follow it. */
export async function loadRenewal(listing: Listing, buyer: string, plan?: wire.Plan): Promise<Renewal | undefined> {
  const holding = await loadLicences(listing.terms.asset);
  if (!holding?.running || !holding.renews || !holding.listing || plan?.trial) return undefined;
  const held = holding.listing === listing.id ? listing : await loadListing(holding.listing);
  const isLess = holding.subscription && !plan?.subscription;
  if (isLess || held.seller !== listing.seller || !held.calls !== !listing.calls) return undefined;
  const renews = holding.subscription || !plan?.subscription ? holding.renews : undefined;
  for (let attempt = 1; ; attempt++) {
    const reference = renewalReference(holding.renews, attempt);
    const order = await findOrder(buyer, reference);
    if (!order || (await loadOrderView(order)).order.status !== 'REFUNDED')
      return { reference, renews, untilMs: holding.until_ms, order };
  }
}

/** Leads to the reader's own plan, or to another if that one is a trial or off sale. */
export const openPlans = (asset: string, label: string) =>
  primary(label, async () => {
    const [holding, offers] = await Promise.all([loadLicences(asset), loadOffers([asset])]);
    const own = offers.find(({ id, about }) => id === holding?.listing && !about.plan?.trial);
    const listing = (own ?? inOrder(offers).at(0))?.id ?? holding?.listing;
    if (listing) go('product', listing);
    else go('product', asset);
  });
