// What the form leaves for the product's page to upload: the file and its sample.
import type { Sample } from '../samples/consent';
import { findKeeper } from './delivery';
import { startUpload, storeSample } from './upload';

export interface Handover {
  file: File;
  content: string;
  sample?: Sample;
}

const waiting = new Map<string, Handover>();

export const leaveHandover = (code: string, handover: Handover) => void waiting.set(code, handover);

/** It is given once. If the page is closed before it has finished, the page asks for the file again. */
export function takeHandover(code: string): Handover | undefined {
  const handover = waiting.get(code);
  waiting.delete(code);
  return handover;
}

/** The ledger names the keeper, so no byte leaves for a host before the seller has signed. */
export async function handOver(asset: string, { file, content, sample }: Handover): Promise<void> {
  const keeper = await findKeeper(asset);
  if (keeper)
    await Promise.all([startUpload(keeper, { asset, content, file }), sample && storeSample(keeper, asset, sample)]);
}
