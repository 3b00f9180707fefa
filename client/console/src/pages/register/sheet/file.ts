// Reads a CSV file or an Excel workbook into cells of text. Each parser is loaded when a file needs it.
import { t } from '../../../frame';

export interface Sheet {
  name: string;
  rows: string[][];
}

export const ENCODINGS = ['utf-8', 'gb18030', 'big5', 'windows-1252', 'utf-16le', 'utf-16be'];
const FILE_BYTES_MAX = 16 << 20;
const UNPACKED_BYTES_MAX = 64 << 20;
const CELLS_MAX = 4_000_000;
const ROWS_MAX = 20_000;
const COLUMNS_MAX = 256;
const SAMPLE_BYTES = 1 << 16;
// Frequent in catalogues, and rare in text that was decoded wrongly.
const FREQUENT = /[数數据據资資料名称稱编編号號单單位市局年月日的信息公共开開放统統计計标標题題]/g;

const tooLarge = () =>
  new Error(
    t(
      '表格过大。请拆分后再试，或使用 sanquan import catalogue。',
      'This spreadsheet is too large. Split it, or use sanquan import catalogue.',
    ),
  );
const unreadable = () =>
  new Error(
    t(
      '无法读取该文件。请另存为不带密码的 .xlsx 或 CSV。',
      'This file cannot be read. Save it as .xlsx without a password, or as CSV.',
    ),
  );

function guessEncoding(bytes: Uint8Array): string {
  if ((bytes[0] === 0xff && bytes[1] === 0xfe) || bytes[1] === 0) return 'utf-16le';
  if ((bytes[0] === 0xfe && bytes[1] === 0xff) || bytes[0] === 0) return 'utf-16be';
  const start = Math.max(
    0,
    bytes.findIndex((byte) => byte > 127),
  );
  const found = (encoding: string, pattern: RegExp) =>
    new TextDecoder(encoding).decode(bytes.subarray(start, start + SAMPLE_BYTES)).match(pattern)?.length ?? 0;
  if (found('utf-8', /\ufffd/g) * 4 <= found('utf-8', /\P{ASCII}/gu)) return 'utf-8';
  const [simplified, traditional] = [found('gb18030', FREQUENT), found('big5', FREQUENT)];
  if (traditional > simplified) return 'big5';
  return simplified || found('gb18030', /\p{Script=Han}{4}/gu) ? 'gb18030' : 'windows-1252';
}

async function readCsv(written: string): Promise<string[][]> {
  if (written.includes('\0') || /^\s*(<|\{|\[\s*\{|%PDF)/.test(written)) throw unreadable();
  const { default: Papa } = await import('papaparse');
  const body = written.replace(/\r\n?/g, '\n').replace(/^sep=.\n/, '');
  const options = { delimitersToGuess: [',', '\t', ';'] };
  // Empty lines mislead the guess, but they count in the row numbers.
  const { delimiter } = Papa.parse(body, { ...options, preview: 10, skipEmptyLines: true }).meta;
  const { data, errors } = Papa.parse<string[]>(body, { delimiter, preview: 2 * ROWS_MAX });
  if (data.length >= 2 * ROWS_MAX) throw tooLarge();
  if (errors.length === 0) return data;
  const row = (errors[0].row ?? 0) + 1;
  throw new Error(
    t(
      `第 ${row} 行的引号不成对，请修改后重新选择文件。`,
      `Row ${row} has an unmatched quotation mark. Correct it and choose the file again.`,
    ),
  );
}

/** The parser fills the whole rectangle up to the farthest cell, however small the file is. */
function areaOf(xml: Uint8Array): number {
  let [width, height] = [1, 0];
  for (const [, letters, digits] of new TextDecoder().decode(xml).matchAll(/\sr=["']([A-Z]*)(\d+)/g)) {
    width = Math.max(
      width,
      [...letters].reduce((sum, letter) => sum * 26 + parseInt(letter, 36) - 9, 0),
    );
    height = Math.max(height, Number(digits));
  }
  return width * height;
}

async function readWorkbook(bytes: Uint8Array): Promise<Sheet[]> {
  const [{ unzipSync, zipSync }, { default: readXlsx }] = await Promise.all([
    import('fflate'),
    import('read-excel-file/universal'),
  ]);
  const cellText = (cell: unknown) => (cell instanceof Date ? (cell.toJSON() ?? '').slice(0, 10) : String(cell ?? ''));
  let unpacked = 0;
  try {
    const parts = unzipSync(bytes, {
      filter: ({ name, size, originalSize }) =>
        /\.(xml|rels)$/.test(name) && (unpacked += Math.max(size, originalSize)) <= UNPACKED_BYTES_MAX,
    });
    if (
      unpacked <= UNPACKED_BYTES_MAX &&
      Object.values(parts).reduce((sum, part) => sum + areaOf(part), 0) <= CELLS_MAX
    ) {
      // The parser would inflate large parts in a worker, which the Content-Security-Policy forbids.
      const sheets = await readXlsx(new Blob([zipSync(parts, { level: 0 })]), { parseNumber: (digits) => digits });
      return sheets.map(({ sheet, data }) => ({ name: sheet, rows: data.map((row) => row.map(cellText)) }));
    }
  } catch {
    throw unreadable();
  }
  throw tooLarge();
}

/** Returns the sheets that have content. A workbook has no `encoding`. */
export async function readSheets(file: File, chosen?: string): Promise<{ sheets: Sheet[]; encoding?: string }> {
  if (file.size > FILE_BYTES_MAX) throw tooLarge();
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding =
    String.fromCharCode(...bytes.subarray(0, 4)) === 'PK\x03\x04' ? undefined : (chosen ?? guessEncoding(bytes));
  const all = encoding
    ? [{ name: file.name, rows: await readCsv(new TextDecoder(encoding).decode(bytes)) }]
    : await readWorkbook(bytes);
  const height = ({ rows }: Sheet) => rows.filter((row) => row.some(Boolean)).length - 1;
  const sheets = all.filter((sheet) => height(sheet) > 0);
  if (sheets.some((sheet) => height(sheet) > ROWS_MAX || sheet.rows.some((row) => row.length > COLUMNS_MAX)))
    throw tooLarge();
  if (sheets.length) return { sheets, encoding };
  throw new Error(
    t(
      '表格需要一行表头，其下每行一个数据集。',
      'The spreadsheet needs a row of headings, followed by one row for each dataset.',
    ),
  );
}
