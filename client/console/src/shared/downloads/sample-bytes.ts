// A sample as its seller's delivery service sends it.
import { askSeller } from './seller';
import { askSigned } from './signed';

export const SAMPLE_BYTES_MAX = 64 << 10;

export async function loadSampleBytes(seller: string, asset: string, isSigned = false): Promise<Blob | undefined> {
  const answer = await (isSigned ? askSigned : askSeller)(seller, `/v1/samples/${encodeURIComponent(asset)}`);
  // SECURITY: the seller chooses the length, and the forwarder sends no more than it announced.
  if (Number(answer.headers.get('Content-Length') ?? Infinity) > SAMPLE_BYTES_MAX) return void answer.body?.cancel();
  return answer.blob();
}
