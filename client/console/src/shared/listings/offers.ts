// The node's answer for the shop (docs/reference/search.md), and the offers of assets that other pages list.
import type { api } from '@sanquan/client';
import { getAll, useLoad, type Query } from '../../frame';

export type About = api.ListingAbout;

export type Offer = api.ShopOffer;

export type ShopAnswer = api.OfferPage;

const ASSETS_PER_REQUEST = 50;
const OFFERS_PER_REQUEST = 500;

export async function loadOffers(codes: string[], query: Query = {}): Promise<Offer[]> {
  const left = [...new Set(codes)];
  const found: Offer[] = [];
  while (left.length) {
    const asset = left.splice(0, ASSETS_PER_REQUEST).join();
    found.push(
      ...(await getAll('/v1/shop', (page: api.OfferPage) => page.offers, { ...query, asset }, OFFERS_PER_REQUEST)),
    );
  }
  return found;
}

/** Finds an asset's offers, by default newest first. Until the answer arrives, and if none does, the asset has none. */
export function useOffers(codes: () => string[], query?: () => Query): (code: string) => Offer[] {
  const offers = useLoad(() => loadOffers(codes(), query?.()));
  return (code) => offers.data?.filter((offer) => offer.asset === code) ?? [];
}
