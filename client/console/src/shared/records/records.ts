// The node's answers about orders, listings and grants, and lists of any records.
import type { decoded } from '@sanquan/client';
import { get, getAll, me } from '../../frame';
import type { Standing } from './assets';

export type Money = decoded.Money;
export type Text = decoded.Text;
export type Order = decoded.OrderRecord;
export type Negotiation = Required<decoded.NegotiationRecord>;
export type Listing = Required<decoded.ListingRecord> &
  Standing & { acceptance_ms_max?: string; calls?: decoded.CallOffer };

/** Only the answer for a single order has these, from rules version 3. */
export interface PaymentTerms {
  complaint_deadline_ms?: string;
  hold?: { asset: string; until_ms?: string; then: 'SELLER_PAID' | 'BUYER_REFUNDED' | 'DECISION_AWAITED' };
  licence?: { state: string; until_ms?: string; added_ms?: string };
}

export interface Asset extends Standing {
  code: string;
  asset: decoded.AssetRecord;
  title?: Text;
  /** Only the answer for a single asset has it. */
  dataset?: decoded.DatasetRecord;
}

export interface Grant {
  id: string;
  grant: decoded.GrantRecord;
  state: string;
  effective_until_ms?: string;
  owners_basis_points?: number;
  /** The time that stops have added. While it `waits`, a stop without an end adds more. */
  added_ms?: string;
  waits?: boolean;
  /** Owners can revoke only what was not paid for. Before rules version 4, every order counts as paid. */
  paid?: boolean;
  /** The name of the stop, if an office revoked it. */
  revocation?: string;
}

export interface Tables<Row> {
  tables: { rows: Row[] }[];
  next_cursor?: string;
}

export const RECORDS_MAX = 5000;

export const isClosed = (order: Order) => order.status === 'SETTLED' || order.status === 'REFUNDED';
export const isStopped = (listing: Standing) =>
  ['LISTING_BLOCKED', 'LISTING_FROZEN'].includes(listing.effective_status);

export const myId = () => me.value?.id ?? '';

export const loadList = <T>(path: string, member: string, query: Record<string, string> = {}) =>
  getAll<T>(path, member, query, RECORDS_MAX);

export const loadRecords = <T>(prefix: string) =>
  loadList<{ key: string; record: T; offer_until_ms?: string }>('/v1/records', 'records', { key: prefix });

export async function loadRecord<T>(key: string): Promise<T> {
  return (await get<{ records: [{ record: T }] }>('/v1/records', { key })).records[0].record;
}

export const loadListing = async (id: string) => (await get<{ listing: Listing }>(`/v1/market/listings/${id}`)).listing;
export const loadGrants = (asset: string) =>
  getAll<Grant>('/v1/rights', 'grants', { asset, limit: undefined }, RECORDS_MAX);

/** The newest come first. */
export async function loadListings(query: Record<string, string> = {}): Promise<Listing[]> {
  const listings = await loadList<Listing>('/v1/market/listings', 'listings', query);
  return listings.sort((a, b) => Number(b.created_ms) - Number(a.created_ms));
}
