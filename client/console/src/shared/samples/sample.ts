// A sample is a small table that a seller's delivery service shows while all owners consent to its very bytes.
import { askSeller } from '../downloads/seller';
import { askSigned } from '../downloads/signed';
import { readSheets } from '../sheets/file';

export const SAMPLE_BYTES_MAX = 64 << 10;

/** The rows of the first sheet of a CSV file or workbook. */
export async function readTable(bytes: Blob): Promise<string[][]> {
  const { sheets } = await readSheets(new File([bytes], ''));
  return sheets[0].rows.map(({ cells }) => cells);
}

export async function loadSample(seller: string, asset: string, isSigned = false): Promise<string[][] | undefined> {
  const answer = await (isSigned ? askSigned : askSeller)(seller, `/v1/samples/${encodeURIComponent(asset)}`);
  // SECURITY: the seller chooses the length, and the forwarder sends no more than it announced.
  if (Number(answer.headers.get('Content-Length') ?? Infinity) > SAMPLE_BYTES_MAX) return void answer.body?.cancel();
  return readTable(await answer.blob());
}

/** The heading and the first rows as CSV. It never takes more than half of the rows, which would give the data away. */
export function firstRows(rows: string[][], count: number): Blob | undefined {
  const quoted = (cell: string) => (/[",;|\t\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
  const taken = rows.slice(0, 1 + Math.min(count, Math.floor((rows.length - 1) / 2)));
  const sample = new Blob(taken.map((row) => `${row.map(quoted).join(',')}\n`));
  return taken.length > 1 && sample.size <= SAMPLE_BYTES_MAX ? sample : undefined;
}
