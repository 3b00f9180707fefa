// What the form leaves for the progress page to finish: the inspection, the file, the sample and who delivers them.
import type { wire } from '@sanquan/client';
import { transact } from '../../frame';
import { consentTo, type Sample } from '../samples/consent';
import { canDeliver, isOwnConsole, loadArrangement } from './delivery';
import { hostKeeper } from './host';
import { hostOperations } from './hosting';
import { localKeeper, startService } from './local';
import { loadPublication } from './own-service';
import { startUpload, storeSample, type Parcel } from './upload';

export interface Handover {
  /** The inspection and any promise of columns. */
  statements: wire.Operation[];
  file?: File;
  sample?: Sample;
  address?: string;
  host?: string;
}

const waiting = new Map<string, Handover>();

export const leaveHandover = (code: string, handover: Handover) => void waiting.set(code, handover);

/** It is given once. If the page is closed before it has finished, the page asks for the file again. */
export function takeHandover(code: string): Handover | undefined {
  const handover = waiting.get(code);
  waiting.delete(code);
  return handover;
}

/** This computer gets the file before buyers learn its address. Gives what must be signed then. */
async function keepHere(parcel: Parcel, { sample, address }: Handover): Promise<wire.Operation[]> {
  const { service, host } = await loadArrangement();
  if (!isOwnConsole.value || host || (service && !(await startService()))) return [];
  if (!(await startUpload(localKeeper, parcel))) return [];
  if (sample) await localKeeper.takeSample(parcel.asset, sample);
  return [...(service ? [] : (await loadPublication())(address)), ...(sample ? [consentTo(parcel.asset, sample)] : [])];
}

/** No byte leaves for a host before the seller has signed. Without `content`, nothing may be delivered yet. */
export async function handOver(asset: string, content: string, handover: Handover) {
  const { file, sample, host, statements } = handover;
  const parcel = file && content && canDeliver.value ? { asset, content, file } : undefined;
  if (parcel && host) {
    const consent = sample ? [consentTo(asset, sample)] : [];
    if (!(await transact([...hostOperations(asset, host), ...consent, ...statements]))) return;
    const keeper = hostKeeper(host);
    await Promise.all([startUpload(keeper, parcel), sample && storeSample(keeper, asset, sample)]);
    return;
  }
  const operations = [...(parcel ? await keepHere(parcel, handover) : []), ...statements];
  if (operations.length) await transact(operations);
}
