// The franchises that run in a sector.
import type { api } from '@sanquan/client';
import { ledgerTime } from '../../frame';
import { loadRecords } from './records';

export const sectorOf = (asset: string) => asset.slice(6, 9);

export async function loadFranchises(sector: string): Promise<api.FranchiseRecord[]> {
  const all = (await loadRecords<api.FranchiseRecord>('franchise/')).map(({ record }) => record);
  const now = ledgerTime();
  return all.filter(
    (one) => one.sector === sector && Number(one.valid_from_ms) <= now && now < Number(one.valid_until_ms),
  );
}
