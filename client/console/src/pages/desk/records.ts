// The node's answers that the desk reads. The node writes every field, so the generated types lose their question marks.
import type { wire } from '@sanquan/client';
import { get, getAll, me } from '../../frame';

export type Money = Required<wire.Money>;
export type Text = Required<wire.Text>;
type Priced<T> = Required<Omit<T, 'price'>> & { price?: Money };
export type Order = Priced<wire.OrderRecord>;
export type Negotiation = Priced<wire.NegotiationRecord> & { price: Money };
export type Listing = Required<Omit<wire.ListingRecord, 'terms'>> & {
  terms: Priced<wire.CreateListing>;
  effective_status: string;
  blocked_by?: string;
  acceptance_ms_max?: string;
};

export interface Asset {
  code: string;
  asset: Required<Omit<wire.AssetRecord, 'owners'>> & { owners: Required<wire.OwnershipShare>[] };
  effective_status: string;
  blocked_by?: string;
  title?: Text;
}

export interface Grant {
  id: string;
  grant: Required<wire.GrantRecord>;
  state: string;
  effective_until_ms?: string;
  owners_basis_points?: number;
}

export interface Tables<Row> {
  tables: { rows: Row[] }[];
  next_cursor?: string;
}

export const RECORDS_MAX = 5000;

export const myId = () => me.value?.id ?? '';

export const loadList = <T>(path: string, member: string, query: Record<string, string> = {}) =>
  getAll<T>(path, member, query, RECORDS_MAX);

export const loadRecords = <T>(prefix: string) => loadList<{ key: string; record: T }>('/v1/records', 'records', { key: prefix });

export async function loadRecord<T>(key: string): Promise<T> {
  return (await get<{ records: [{ record: T }] }>('/v1/records', { key })).records[0].record;
}

export const loadOrder = async (id: string) => (await get<{ order: Order }>(`/v1/market/orders/${id}`)).order;
export const loadListing = async (id: string) => (await get<{ listing: Listing }>(`/v1/market/listings/${id}`)).listing;
export const loadGrants = (asset: string) => getAll<Grant>('/v1/rights', 'grants', { asset, limit: undefined }, RECORDS_MAX);

/** The newest come first. */
export async function loadListings(query: Record<string, string> = {}): Promise<Listing[]> {
  const listings = await loadList<Listing>('/v1/market/listings', 'listings', query);
  return listings.sort((a, b) => Number(b.created_ms) - Number(a.created_ms));
}

export async function loadParameter(name: string, height: string): Promise<number> {
  const { versions = [] } = await loadRecord<wire.ParameterRecord>(`parameter/${name}`);
  return Number(versions.filter((version) => Number(version.activation_height) <= Number(height)).pop()?.value);
}
