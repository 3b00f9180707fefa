// What the form leaves for the progress page to finish: the file, the sample and who delivers them.
import { transact } from '../../frame';
import { consentTo, type Sample } from '../samples/consent';
import { isOwnConsole, loadArrangement } from './delivery';
import { hostKeeper } from './host';
import { hostOperations } from './hosting';
import { localKeeper, startService } from './local';
import { loadPublication } from './own-service';
import { startUpload, storeSample } from './upload';

export interface Handover {
  file: File;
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

/** No byte leaves for a host before the seller has signed. This computer gets the file before buyers learn its address. */
export async function handOver(asset: string, content: string, { file, sample, address, host }: Handover) {
  const consent = sample ? [consentTo(asset, sample)] : [];
  if (host) {
    if (!(await transact([...hostOperations(asset, host), ...consent]))) return;
    const keeper = hostKeeper(host);
    await Promise.all([startUpload(keeper, { asset, content, file }), sample && storeSample(keeper, asset, sample)]);
    return;
  }
  const { service, host: present } = await loadArrangement();
  if (!isOwnConsole.value || present || (service && !(await startService()))) return;
  if (!(await startUpload(localKeeper, { asset, content, file }))) return;
  if (sample) await localKeeper.takeSample(asset, sample);
  const operations = [...(service ? [] : (await loadPublication())(address)), ...consent];
  if (operations.length) await transact(operations);
}
