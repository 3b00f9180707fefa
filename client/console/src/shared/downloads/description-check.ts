// The check of a downloaded file against its signed inspection, and for an order against the sample too.
import type { api, Source } from '@sanquan/client';
import { get } from '../../frame';
import { differences, needsCommandLine, sampleMisfit } from '../inspection/differences';
import { loadOrderedInspection } from '../inspection/ordered';
import { inspect, INSPECTOR_VERSION } from '../inspection/result';
import { loadInspections } from '../inspection/signed';
import { loadOrderView } from '../orders/view';
import { loadSampleBytes } from './sample-bytes';

/** Whoever renews knows the data better than its sample shows it. */
async function loadOrderedSample(id: string) {
  const { order, holding } = await loadOrderView(id);
  if (holding?.renews || !order.listing) return undefined;
  const { about } = await get<api.ListingAnswer>(`/v1/market/listings/${order.listing}`);
  const bytes = about?.has_sample ? await loadSampleBytes(order.seller, order.asset) : undefined;
  return bytes && { result: await inspect(bytes), isLater: Number(holding?.edition) > 1 };
}

/** Gives the differences, or nothing if this browser cannot tell. */
export async function checkDescription(
  file: Blob,
  { asset, content }: Source,
  order: string | undefined,
  signal: AbortSignal,
) {
  const [signed, sample] = await Promise.all([
    loadInspections(asset, content),
    // A seller that withholds its sample must not escape the other check.
    order ? loadOrderedSample(order).catch(() => undefined) : undefined,
  ]);
  const stated =
    signed && order
      ? await loadOrderedInspection(asset, signed, Number((await loadOrderView(order)).order.placed_ms))
      : (signed?.office ?? signed?.seller);
  if (!stated && !sample) return [];
  const counted = await inspect(file, signal);
  if (counted.reason === 'too_large') return undefined;
  const found = [
    ...(stated ? differences(stated, counted) : []),
    ...(sample ? sampleMisfit(sample.result, counted, sample.isLater) : []),
  ];
  return found.length || !stated || (stated.result.version === INSPECTOR_VERSION && !needsCommandLine(stated))
    ? found
    : undefined;
}
