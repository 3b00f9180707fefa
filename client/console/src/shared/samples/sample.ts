// A sample is a small table that a seller's delivery service shows while all owners consent to its very bytes.
import { loadSampleBytes, SAMPLE_BYTES_MAX } from '../downloads/sample-bytes';
import { readSheets } from '../sheets/file';

/** The rows of the first sheet of a CSV file or workbook. */
export async function readTable(bytes: Blob): Promise<string[][]> {
  const { sheets } = await readSheets(new File([bytes], ''));
  return sheets[0].rows.map(({ cells }) => cells);
}

export async function loadSample(seller: string, asset: string, isSigned = false): Promise<string[][] | undefined> {
  const bytes = await loadSampleBytes(seller, asset, isSigned);
  return bytes && readTable(bytes);
}

/** The heading and the first rows as CSV. It never takes more than half of the rows, which would give the data away. */
export function firstRows(rows: string[][], count: number): Blob | undefined {
  const quoted = (cell: string) => (/[",;|\t\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
  const taken = rows.slice(0, 1 + Math.min(count, Math.floor((rows.length - 1) / 2)));
  const sample = new Blob(taken.map((row) => `${row.map(quoted).join(',')}\n`));
  return taken.length > 1 && sample.size <= SAMPLE_BYTES_MAX ? sample : undefined;
}
