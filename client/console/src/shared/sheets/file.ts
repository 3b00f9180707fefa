// Reads a CSV file, an Excel workbook or an HTML table into cells of text. Each parser is loaded when a file needs it.
import { t } from '../../frame';
import { widthOf, type Row } from './cells';
import { CsvRows, separatorOf } from './csv';
import { guessEncoding } from './encoding';

export interface Sheet {
  name: string;
  /** Trimmed, and without blank rows. */
  rows: Row[];
}

export const ENCODINGS = ['utf-8', 'gb18030', 'big5', 'windows-1252', 'utf-16le', 'utf-16be'];
const FILE_BYTES_MAX = 16 << 20;
const ROWS_MAX = 20_000;
const COLUMNS_MAX = 256;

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

const rowsOf = (grid: string[][]): Row[] =>
  grid.map((cells, index) => ({ number: index + 1, cells: cells.map((cell) => cell.trim()) })).filter(widthOf);

function readCsv(written: string): Row[] {
  const body = written.replace(/\r\n?/g, '\n');
  const rows = new CsvRows(body, separatorOf(body));
  const grid: string[][] = [];
  for (let cells; rows.hasMore && (cells = rows.take()); ) if (grid.push(cells) >= 2 * ROWS_MAX) throw tooLarge();
  if (!rows.hasMore) return rowsOf(grid);
  const row = grid.length + 1;
  throw new Error(
    t(
      `第 ${row} 行的引号不成对，请修改后重新选择文件。`,
      `Row ${row} has an unmatched quotation mark. Correct it and choose the file again.`,
    ),
  );
}

/** Every row gets the width of its sheet, since a workbook has no separators that could shift its cells. */
async function readGrids(read: () => Sheet[]): Promise<Sheet[]> {
  const { budget } = await import('./workbook-parts');
  try {
    const spendCells = budget(ROWS_MAX * COLUMNS_MAX);
    return read().map(({ name, rows }) => {
      const length = rows.reduce((widest, row) => Math.max(widest, widthOf(row)), 0);
      spendCells(length * rows.length);
      const filled = (cells: string[] = []) => Array.from({ length }, (_, index) => cells[index] ?? '');
      return {
        name,
        rows: rows.map((row) => ({ ...row, cells: filled(row.cells), earlier: filled(row.earlier ?? row.cells) })),
      };
    });
  } catch (error) {
    throw error instanceof RangeError ? tooLarge() : unreadable();
  }
}

async function readWorkbookSheets(bytes: Uint8Array, isZip: boolean): Promise<Sheet[]> {
  const read = isZip
    ? (await import('./workbook')).readWorkbook
    : (await import('./binary-workbook')).readBinaryWorkbook;
  return readGrids(() => read(bytes));
}

/** Many portals export such a page under the name .xls. */
async function readPage(name: string, page: string): Promise<Sheet[]> {
  const { isCutOff, readHtmlTables } = await import('./html-table');
  if (!/<td/i.test(page)) throw unreadable();
  if (isCutOff(page)) throw new Error(t('表格不完整，请重新导出。', 'The HTML table is cut off. Export it again.'));
  return readGrids(() => [{ name, rows: readHtmlTables(page) }]);
}

async function readText(name: string, written: string): Promise<Sheet[]> {
  if (/^\s*(MIME-Version:|\{|\[\s*\{|%PDF)/i.test(written) || written.includes('\0\0')) throw unreadable();
  if (written.includes('\0')) {
    const line = written.slice(0, written.indexOf('\0')).split('\n').length;
    throw new Error(
      t(
        `第 ${line} 行含有不可见的空字符，请删除后重新选择文件。`,
        `Line ${line} has an invisible NUL character. Remove it and choose the file again.`,
      ),
    );
  }
  return /^\s*</.test(written) ? readPage(name, written) : [{ name, rows: readCsv(written) }];
}

/** Returns the sheets that have content. A workbook has no `encoding`. */
export async function readSheets(file: File, chosen?: string): Promise<{ sheets: Sheet[]; encoding?: string }> {
  if (file.size > FILE_BYTES_MAX) throw tooLarge();
  const bytes = new Uint8Array(await file.arrayBuffer());
  const begins = (mark: string) => String.fromCharCode(...bytes.subarray(0, mark.length)) === mark;
  const isWorkbook = ['PK\x03\x04', '\xd0\xcf\x11\xe0', '\x09\x08'].some(begins);
  const encoding = isWorkbook ? undefined : (chosen ?? guessEncoding(bytes));
  const all = encoding
    ? await readText(file.name, new TextDecoder(encoding).decode(bytes))
    : await readWorkbookSheets(bytes, begins('PK'));
  const sheets = all.filter(({ rows }) => rows.length > 1);
  if (sheets.some(({ rows }) => rows.length - 1 > ROWS_MAX || rows.some(({ cells }) => cells.length > COLUMNS_MAX)))
    throw tooLarge();
  if (sheets.length) return { sheets, encoding };
  throw new Error(
    t(
      '表格需要一行表头，其下每行一条记录。',
      'The spreadsheet needs a row of headings, followed by one row for each entry.',
    ),
  );
}
