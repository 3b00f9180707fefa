// What the address of a product's page names: a listing, or an asset that may have none yet.
import type { api } from '@sanquan/client';
import { get, hasRules6, me } from '../../frame';
import { loadOffers } from '../../shared/listings/offers';
import { inOrder } from '../../shared/listings/products';
import { loadProvision, type Provision } from '../../shared/provision/provision';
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

interface Subject {
  asset?: api.Asset;
  product?: Product;
  provision?: Provision;
  /** It was open, so links to it remain. */
  isWithdrawn?: boolean;
}

async function wasWithdrawn({ code, dataset }: api.Asset): Promise<boolean> {
  if (!hasRules6() || dataset.dataset?.access !== 'PUBLIC') return false;
  const answer = await get<api.OpenFileAnswer>(`/v1/open/${code}`).catch(() => undefined);
  return Boolean(answer?.gone);
}

export async function loadSubject(id: string, earlier: boolean): Promise<Subject> {
  // Some readers of an asset may not see its listings, and its record must still open.
  const product = await (isListingId(id) ? loadProduct(id, earlier) : findProduct(id).catch(() => undefined));
  try {
    const asset = product?.asset ?? (await get<api.Asset>(`/v1/assets/${encodeURIComponent(id)}`));
    if (!product && !asset.provision) return { asset, isWithdrawn: await wasWithdrawn(asset) };
    return { product, asset, provision: asset.provision && (await loadProvision(asset.code)) };
  } catch (error) {
    // A visitor may read about data on application, although its record is for members.
    const provision = await loadProvision(id).catch(() => undefined);
    if (!provision) throw error;
    return { provision };
  }
}
