// The node's answers about orders, listings and grants, and lists of any records.
import type { api, decoded, RecordsOf } from '@sanquan/client';
import { get, getAll, me, type TablesOf } from '../../frame';
import type { Standing } from './assets';

export type Money = decoded.Money;
export type Text = decoded.Text;
export type Order = api.OrderRecord;
export type Negotiation = Required<api.NegotiationRecord>;
export type Listing = api.Listing;

/** Only the answer for a single order has these, from rules version 3. */
export type PaymentTerms = Pick<api.OrderAnswer, 'complaint_deadline_ms' | 'hold' | 'licence'>;

export type Asset = api.AssetEntry & Partial<Pick<api.Asset, 'dataset'>>;

export type Grant = api.Grant;

export type Tables<Row extends object> = TablesOf<[Row]>;

export const RECORDS_MAX = 5000;

export const isClosed = (order: Order) => order.status === 'SETTLED' || order.status === 'REFUNDED';
export const isStopped = (listing: Standing) =>
  ['LISTING_BLOCKED', 'LISTING_FROZEN'].includes(listing.effective_status ?? '');

export const myId = () => me.value?.id ?? '';

export const loadList = <Page extends { next_cursor?: string }, T>(
  path: string,
  itemsOf: (page: Page) => T[],
  query: Record<string, string> = {},
) => getAll(path, itemsOf, query, RECORDS_MAX);

export const loadRecords = <T>(prefix: string, query: Record<string, string> = {}) =>
  loadList('/v1/records', (page: RecordsOf<T>) => page.records, { key: prefix, ...query });

export async function loadRecord<T>(key: string): Promise<T> {
  return (await get<RecordsOf<T>>('/v1/records', { key })).records[0].record;
}

export const loadListing = async (id: string) => (await get<api.ListingAnswer>(`/v1/market/listings/${id}`)).listing;
export const loadGrants = (asset: string) =>
  getAll('/v1/rights', (page: api.RightsPage) => page.grants, { asset, limit: undefined }, RECORDS_MAX);

/** The newest come first. */
export async function loadListings(query: Record<string, string> = {}): Promise<Listing[]> {
  const listings = await loadList('/v1/market/listings', (page: api.ListingPage) => page.listings, query);
  return listings.sort((a, b) => Number(b.created_ms) - Number(a.created_ms));
}
