// The node's answer for the shop (docs/QUERIES.md), and the offers of assets that other pages list.
import type { decoded, RawSeries, RawVat } from '@sanquan/client';
import { getAll, type Money, type Text, useLoad } from '../../frame';

export interface About {
  title: Text;
  description: Text;
  seller_name: Text;
  media_type: string;
  public: boolean;
  has_sample?: boolean;
  /** OK if a buyer may ask for sealed delivery. */
  sealed?: string;
  /** A fee per use, which an order pays for its first download. */
  first_fee?: Money;
  sealed_required?: boolean;
  plan?: decoded.Plan;
  vat?: RawVat;
  /** The listing that has taken this one's place. */
  successor?: string;
  series?: RawSeries;
  undeliverable?: decoded.UndeliverableRecord;
  trial_used?: boolean;
  /** Running licences. Only the seller is told. */
  customers?: number;
}

export interface Offer {
  id: string;
  asset: string;
  seller: string;
  sector: string;
  price?: Money;
  calls?: decoded.CallOffer;
  licence_term_ms: string;
  exclusive: boolean;
  about: About;
}

export interface ShopAnswer {
  offers: Offer[];
  total: number;
  sectors: string[];
}

const ASSETS_PER_REQUEST = 50;
const OFFERS_PER_REQUEST = 500;

export async function loadOffers(codes: string[]): Promise<Offer[]> {
  const left = [...new Set(codes)];
  const found: Offer[] = [];
  while (left.length) {
    const asset = left.splice(0, ASSETS_PER_REQUEST).join();
    found.push(...(await getAll<Offer>('/v1/shop', 'offers', { asset }, OFFERS_PER_REQUEST)));
  }
  return found;
}

/** Finds an asset's offers, newest first. Until the answer arrives, and if none does, the asset has none. */
export function useOffers(codes: () => string[]): (code: string) => Offer[] {
  const offers = useLoad(() => loadOffers(codes()));
  return (code) => offers.data?.filter((offer) => offer.asset === code) ?? [];
}
