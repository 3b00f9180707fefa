// Writes sheets as an .xlsx file. Sums and dates are numbers, and all else is text that no program takes for a formula.
import writeWorkbook, { type CellObject } from 'write-excel-file/universal';
import { getCellAddress } from 'write-excel-file/utility';
import type { Cell, ReportSheet } from './sheets';

const DIGITS_MAX = 15; // A spreadsheet rounds longer numbers.
const [WIDTH_MIN, WIDTH_TO_FILL, WIDTH_MAX] = [8, 24, 44];
const [HEADING_COLOUR, TO_FILL_COLOUR] = ['#EEF2F6', '#FFF8E6'];

/** The format reads _x0041_ as "A". The library keeps its strings in a plain object, where it would find "constructor". */
function escaped(text: string): string {
  const escape = (letter: string) => `_x${letter.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}_`;
  return text.replace(text in Object.prototype ? /^./ : /_(?=x[\dA-Fa-f]{4}_)/g, escape);
}

function stored({ text, kind }: Cell): CellObject {
  if (kind === 'day') return { value: new Date(text), format: 'yyyy-mm-dd' };
  if (kind === 'time') return { value: new Date(`${text.replace(' ', 'T')}Z`), format: 'yyyy-mm-dd hh:mm:ss' };
  if (!kind || text.replace(/\D/g, '').length > DIGITS_MAX) return { value: escaped(text), type: String, format: '@' };
  const decimals = /\.\d+/.exec(text)?.[0].replace(/\d/g, '0') ?? '';
  return { value: Number(text.replaceAll(',', '')), format: kind === 'money' ? `#,##0${decimals}` : '0' };
}

/** A Chinese character is as wide as two letters. */
const widthOf = (text: string) => text.replace(/\P{ASCII}/gu, '  ').length + 3;

function worksheet({ title, columns, rows }: ReportSheet) {
  const headings = columns.map(
    ({ heading }): CellObject => ({ value: heading, fontWeight: 'bold', backgroundColor: HEADING_COLOUR }),
  );
  const body = rows.map(({ cells, isTotal }) =>
    cells.map((cell, index): CellObject | undefined => {
      if (columns[index].isToFill) return { ...stored(cell), backgroundColor: TO_FILL_COLOUR };
      return cell.text ? { ...stored(cell), fontWeight: isTotal ? 'bold' : undefined } : undefined;
    }),
  );
  const widths = columns.map(({ heading, isToFill }, index) => {
    const least = Math.max(widthOf(heading), isToFill ? WIDTH_TO_FILL : WIDTH_MIN);
    const widest = rows.reduce((width, { cells }) => Math.max(width, widthOf(cells[index].text)), least);
    return { width: Math.min(widest, WIDTH_MAX) };
  });
  return { sheet: title, data: [headings, ...body], columns: widths, stickyRowsCount: 1 };
}

export function workbookOf(sheets: ReportSheet[]): Promise<Blob> {
  function withFilter(xml: string, _: unknown, { sheetIndex }: { sheetIndex: number }): string {
    const { rows, columns } = sheets[sheetIndex];
    return xml.replace('</sheetData>', `$&<autoFilter ref="A1:${getCellAddress(rows.length, columns.length - 1)}"/>`);
  }
  const filters = { files: { transform: { 'xl/worksheets/sheet{id}.xml': { transform: withFilter } } } };
  return writeWorkbook(sheets.map(worksheet), { fontSize: 11, features: [filters] }).toBlob();
}
