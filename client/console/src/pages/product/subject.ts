// What the address of a product's page names: a listing, or an asset that may have none yet.
import type { api } from '@sanquan/client';
import { get, me } from '../../frame';
import { loadOffers } from '../../shared/listings/offers';
import { inOrder } from '../../shared/listings/products';
import { loadListings } from '../../shared/records/records';
import { loadProduct, type Product } from './product';

export const isListingId = (id: string) => id.startsWith('L-');

/** The reader's own offer comes before those of other sellers. A seller keeps its customers after its listing has ended. */
async function findProduct(asset: string): Promise<Product | undefined> {
  const [offers, listings] = await Promise.all([
    loadOffers([asset]).then(inOrder),
    me.value ? loadListings({ asset }) : [],
  ]);
  const found = [...offers, ...listings].find(({ seller }) => seller === me.value?.id) ?? offers.at(0);
  return found && loadProduct(found.id, false);
}

export async function loadSubject(id: string, earlier: boolean): Promise<{ asset: api.Asset; product?: Product }> {
  // Some readers of an asset may not see its listings, and its record must still open.
  const product = await (isListingId(id) ? loadProduct(id, earlier) : findProduct(id).catch(() => undefined));
  return { product, asset: product?.asset ?? (await get<api.Asset>(`/v1/assets/${encodeURIComponent(id)}`)) };
}
