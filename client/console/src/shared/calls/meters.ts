// The reader's meters, and the step that ends one.
import type { api } from '@sanquan/client';
import { get, hasPassed, t } from '../../frame';
import { action, just, type Action } from '../forms/form';
import { loadList, myId } from '../records/records';
import { rowsOf, type JournalRow, type Sheet } from '../records/tables';

export type Meter = api.Meter;

const ROWS_MAX = 60;

/** The node lists only meters that are not closed, so the journal names the latest others. Newest come first. */
export async function loadMeters(asset: string | undefined, closed: Map<string, Meter>): Promise<Meter[]> {
  const [running, sheet] = await Promise.all([
    loadList('/v1/meters', (page: api.MeterPage) => page.meters, asset ? { asset } : {}),
    get<Sheet>('/v1/journal', { asset, party: myId(), kind: 'meter', order: 'desc', limit: ROWS_MAX }),
  ]);
  const meters = new Map(running.map((meter) => [meter.id, meter]));
  for (const { subject: id, buyer, seller } of rowsOf<JournalRow>(sheet, 'journal')) {
    if (!id || meters.has(id) || ![buyer, seller].includes(myId())) continue;
    const meter = closed.get(id) ?? (await get<api.MeterAnswer>(`/v1/meters/${encodeURIComponent(id)}`)).meter;
    if (meter.effective_status === 'CLOSED') closed.set(id, meter);
    meters.set(id, meter);
  }
  return [...meters.values()].sort((a, b) => Number(b.opened_ms) - Number(a.opened_ms));
}

export const closeMeter = (meter: string, label = t('关闭计量账户', 'Close the meter')) =>
  action(label, () => just({ close_meter: { meter } }));

export function meterActions({
  id,
  buyer,
  effective_status,
  calls,
  claimed,
  until_ms,
  claim_until_ms,
}: Meter): Action[] {
  if (effective_status === 'CLOSED') return [];
  if (buyer !== myId())
    return [
      action(t('关闭计量账户', 'Close the meter'), () => just({ close_meter: { meter: id, all_claimed: true } })),
    ];
  if (claimed === calls || hasPassed(claim_until_ms)) return [closeMeter(id)];
  return hasPassed(until_ms) ? [] : [closeMeter(id, t('停止调用', 'Stop calling'))];
}
