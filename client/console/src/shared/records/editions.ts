// The node's answers about editions, and about what a customer holds.
import type { decoded, RawEdition, RawHolding, RawSeries } from '@sanquan/client';
import { get, hasRules4, me } from '../../frame';

export interface EditionPage {
  series: RawSeries;
  editions: RawEdition[];
  /** What the reader's own delivery service has reported. */
  undeliverable?: decoded.UndeliverableRecord;
}

export const editionsPath = (asset: string) => `/v1/assets/${encodeURIComponent(asset)}/editions`;

export const loadEdition = async (asset: string, number: number) =>
  (await get<{ edition: RawEdition }>(`${editionsPath(asset)}/${number}`)).edition;

/** The reader's licences for the asset, taken together. */
export async function loadLicences(asset: string): Promise<RawHolding | undefined> {
  if (!hasRules4() || !me.value) return undefined;
  return (await get<{ holdings: RawHolding[] }>('/v1/holdings', { asset })).holdings.at(0);
}
