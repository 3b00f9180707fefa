// The order that continues a holding. Every program gives it the same reference, so none of them renews twice.
import { renewalReference, type wire } from '@sanquan/client';
import { go } from '../../frame';
import { primary } from '../forms/form';
import { loadOrderView } from '../orders/view';
import { loadLicences } from '../records/editions';
import { findOrder } from './holding';
import { loadOffers } from './offers';
import { inOrder } from './products';

export interface Renewal {
  reference: string;
  /** Absent if the plan has other rights, so that its term begins at once. */
  renews?: string;
  /** When the present licence ends. */
  untilMs: string;
  /** The renewal that is already under way. */
  order?: string;
}

/** Nothing unless a licence that the buyer has bought is running, and the plan could follow it. */
export async function loadRenewal(asset: string, buyer: string, plan?: wire.Plan): Promise<Renewal | undefined> {
  const holding = await loadLicences(asset);
  if (!holding?.running || !holding.renews || plan?.trial) return undefined;
  const renews = holding.subscription === Boolean(plan?.subscription) ? holding.renews : undefined;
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
    else go('asset', asset);
  });
