// The node's answers about editions, and about what a customer holds.
import type { api } from '@sanquan/client';
import { get, hasRules4, me } from '../../frame';

export const editionsPath = (asset: string) => `/v1/assets/${encodeURIComponent(asset)}/editions`;

export const loadEdition = async (asset: string, number: number) =>
  (await get<api.EditionAnswer>(`${editionsPath(asset)}/${number}`)).edition;

/** The reader's licences for the asset, taken together. */
export async function loadLicences(asset: string): Promise<api.Holding | undefined> {
  if (!hasRules4() || !me.value) return undefined;
  return (await get<api.HoldingPage>('/v1/holdings', { asset })).holdings.at(0);
}
