// The downloads that the reader's delivery service or host has counted. They are not on the ledger.
import { askSigned } from '../downloads/signed';
import { myId } from '../records/records';

export interface Downloads {
  asset: string;
  downloads: string;
  holders?: { organisation: string; downloads: string }[];
}

/** By asset. One that nobody has downloaded may be missing. */
export async function loadDownloads(): Promise<Map<string, Downloads>> {
  const answer = await askSigned(myId(), `/v1/downloads/${encodeURIComponent(myId())}`);
  const { assets }: { assets: Downloads[] } = await answer.json();
  return new Map(assets.map((one) => [one.asset, one]));
}
