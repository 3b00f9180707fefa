// A listing with its asset, as the product page reads them.
import type { decoded } from '@sanquan/client';
import { get, me, Problem } from '../../frame';
import type { About } from '../../shared/listings/offers';
import type { Asset } from '../../shared/records/assets';
import type { Listing } from '../../shared/records/records';

export interface Product {
  listing: Listing;
  about: About;
  asset: Asset & { dataset: { dataset: decoded.Dataset } };
}

export async function loadProduct(id: string): Promise<Product> {
  const { listing, about } = await get<Omit<Product, 'asset'>>(`/v1/market/listings/${encodeURIComponent(id)}`);
  // The route also answers for a listing whose seller has not chosen, because older programs rely on that.
  if (!me.value && !about.public) throw new Problem(401, 'AUTHENTICATION_REQUIRED', '');
  return { listing, about, asset: await get(`/v1/assets/${listing.terms.asset}`) };
}
