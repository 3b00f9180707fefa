// What the form leaves for the progress page to finish: the file, the sample and the service's address.
import type { Sample } from '../samples/consent';

export interface Handover {
  file: File;
  sample?: Sample;
  address?: string;
}

const waiting = new Map<string, Handover>();

export const leaveHandover = (code: string, handover: Handover) => void waiting.set(code, handover);

/** It is given once. If the page is closed before it has finished, the page asks for the file again. */
export function takeHandover(code: string): Handover | undefined {
  const handover = waiting.get(code);
  waiting.delete(code);
  return handover;
}
