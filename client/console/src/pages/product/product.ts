// A listing with its asset and the product's other plans, as the product page reads them.
import type { api, Having } from '@sanquan/client';
import { get, hasRules4, me, Problem } from '../../frame';
import { loadOffers, type About, type Offer } from '../../shared/listings/offers';
import { inOrder } from '../../shared/listings/products';
import { loadListings, type Listing } from '../../shared/records/records';

/** Only a plan that is not on sale has a `status`. */
export type PlanOffer = Pick<Offer, 'id' | 'price' | 'calls' | 'licence_term_ms' | 'about'> & { status?: string };

export interface Product {
  listing: Listing;
  about: About;
  asset: api.Asset;
  plans: PlanOffer[];
  /** The listing that the address names, if this one has taken its place. */
  replaced?: Listing;
}

const loadOffer = (id: string) =>
  get<Having<api.ListingAnswer, 'about'>>(`/v1/market/listings/${encodeURIComponent(id)}`);

/** A seller also sees its plans that are paused, or wait for the exchange. */
async function loadPlans({ seller, terms: { asset } }: Listing): Promise<PlanOffer[]> {
  if (seller !== me.value?.id || !hasRules4())
    return (await loadOffers([asset])).filter((one) => one.seller === seller);
  const listings = (await loadListings({ asset, details: 'true' })) as (Listing & { about: About })[];
  return listings
    .filter((one) => one.seller === seller && ['LISTED', 'PAUSED', 'COMPLIANCE_CHECK'].includes(one.status))
    .filter((one) => one.effective_status !== 'LISTING_EXPIRED')
    .map(({ id, terms: { price, licence_term_ms }, calls, about, effective_status }) => ({
      ...{ id, price, licence_term_ms, calls, about },
      status: effective_status === 'LISTED' ? undefined : effective_status,
    }));
}

/** An old link leads to the present terms, unless the reader asks for the `earlier` ones. */
export async function loadProduct(id: string, earlier: boolean): Promise<Product> {
  const named = await loadOffer(id);
  const successor = earlier ? undefined : named.about.successor;
  const { listing, about } = successor ? await loadOffer(successor) : named;
  // The route also answers for a listing whose seller has not chosen, because older programs rely on that.
  if (!me.value && !about.public) throw new Problem(401, 'AUTHENTICATION_REQUIRED', '');
  const [asset, plans] = await Promise.all([
    get<Product['asset']>(`/v1/assets/${listing.terms.asset}`),
    loadPlans(listing),
  ]);
  return { listing, about, asset, plans: inOrder(plans), replaced: successor ? named.listing : undefined };
}
