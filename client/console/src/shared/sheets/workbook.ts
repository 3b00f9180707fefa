// Reads the sheets of an .xlsx file as their author saw them, as client/import/sheets/workbook.cc does.
import { NOT_CALCULATED, type Row } from './cells';
import { FORMAT_COST, Grid, type Range } from './grid';
import { numberFormat, shownNumber, shownText, type NumberFormat } from './number-format';
import { child, isTrue, Parts, type XmlNode } from './workbook-parts';

const GENERAL = numberFormat(0);

/** 27 for "AB7"; -1 without letters. */
const columnOf = (address = '') =>
  [...address.slice(0, 4).replace(/[^A-Z]/g, '')].reduce((sum, letter) => sum * 26 + parseInt(letter, 36) - 9, 0) - 1;

const unescaped = (text = '') =>
  text.replace(/_x(?!0000)([\da-fA-F]{4})_/g, (_, unit: string) => String.fromCharCode(parseInt(unit, 16)));

/** Joins formatted runs and leaves out phonetic guides. */
const richText = (item?: XmlNode) =>
  unescaped(
    [item, ...(item?.children.filter(({ name }) => name === 'r') ?? [])].map((run) => child(run, 't')?.text).join(''),
  );

const wholeText = ({ attributes, text, children }: XmlNode): string =>
  [...Object.values(attributes), text, ...children.map(wholeText)].join(';');

/** Libraries that cannot calculate store 0 as each result, and ask the next program to recalculate. */
const awaitsCalculation = ({ attributes }: XmlNode) =>
  isTrue(attributes.fullCalcOnLoad) || !isTrue(attributes.calcCompleted ?? '1');

/** The range of an address such as "A2:C4". */
function rangeOf(written = ''): Range {
  const [first, last = first] = written.split(':');
  const [top, bottom] = [first, last].map((address) => Number(address.replace(/\D/g, '')));
  return { top, bottom, left: columnOf(first), right: columnOf(last) };
}

class Workbook extends Grid {
  readonly strings: string[] = [];
  readonly usedStrings = new Set<number>();
  readonly besideCells: string[] = [];
  styles: NumberFormat[] = [];
  awaitsCalculation = false;

  constructor(readonly parts: Parts) {
    super();
  }

  readStyles(path: string): void {
    const [codes, formats] = [new Map<number, string | undefined>(), new Map<number, NumberFormat>()];
    let ids: number[] = [];
    this.parts.read(path, {
      numFmts: ({ children }) =>
        children.forEach(({ attributes: one }) => codes.set(Number(one.numFmtId), one.formatCode)),
      cellXfs: ({ children }) => (ids = children.map(({ attributes }) => Number(attributes.numFmtId ?? 0))),
    });
    for (const id of new Set(ids)) {
      this.spendText(FORMAT_COST);
      formats.set(id, numberFormat(id, codes.get(id)));
    }
    this.styles = ids.map((id) => formats.get(id) ?? GENERAL);
  }

  /** What the cell shows, and what earlier releases read. */
  valueOf(cell: XmlNode): [shown: string, earlier: string] {
    const { t: type = 'n', s: style = 0 } = cell.attributes;
    const [stored, format] = [child(cell, 'v')?.text ?? '', this.styles[Number(style)] ?? GENERAL];
    if (type === 'b') return isTrue(stored) ? ['TRUE', 'true'] : ['FALSE', 'false'];
    if (type === 'n' && stored.trim()) return [shownNumber(stored, format, this.countsFrom1904), stored];
    let text: string | undefined = unescaped(stored);
    if (type === 'inlineStr') text = richText(child(cell, 'is'));
    if (type === 's' && stored) {
      text = this.strings[Number(stored)];
      this.usedStrings.add(Number(stored));
    }
    if (text === undefined) throw new Error('a shared string is missing');
    return [type === 'e' ? text : shownText(text, format), text];
  }

  readRow(stored: XmlNode, row: Required<Row>, formulas: { row: Row; column: number; cell: XmlNode }[]): void {
    let column = -1;
    for (const cell of stored.children) {
      column = cell.attributes.r ? columnOf(cell.attributes.r) : column + 1;
      if (column < row.cells.length) throw new Error('the cells are out of order');
      const [shown, earlier] = this.valueOf(cell);
      if (child(cell, 'f')) formulas.push({ row, column, cell });
      else if (!shown) continue;
      this.spendCells(column + 1 - row.cells.length);
      this.spendText(shown.length);
      [row.cells[column], row.earlier[column]] = [this.textOf(shown, earlier).trim(), earlier.trim()];
    }
  }

  readSheet(path: string): Row[] {
    const [rows, formulas]: [Row[], Parameters<Workbook['readRow']>[2]] = [[], []];
    let [number, isStale] = [0, this.awaitsCalculation];
    const keep = (node: XmlNode) => this.besideCells.push(wholeText(node));
    this.parts.read(path, {
      headerFooter: keep,
      autoFilter: keep,
      dataValidations: keep,
      row: (stored) => {
        number = Number(stored.attributes.r) || number + 1;
        const row = { number, cells: [], earlier: [], copies: [], countsFrom1904: this.countsFrom1904 };
        this.readRow(stored, row, formulas);
        if (row.cells.length) rows.push(row);
      },
      sheetCalcPr: (settings) => (isStale ||= awaitsCalculation(settings)),
      mergeCell: ({ attributes }) => this.merges.push(rangeOf(attributes.ref)),
    });
    rows.sort((one, other) => one.number - other.number);
    for (const { row, column, cell } of formulas) {
      // Only a formula that yields text can have an empty result.
      const result = child(cell, 'v') ?? child(cell, 'is');
      if (!isStale && result && (result.text || /^(str|inlineStr)$/.test(cell.attributes.t ?? ''))) continue;
      row.cells[column] = this.textOf(
        NOT_CALCULATED,
        row.cells[column] || ((cell.attributes.t ?? 'n') === 'n' ? '#N/A' : ''),
      );
      const { t: kind, ref = '' } = child(cell, 'f')?.attributes ?? {};
      if (kind === 'array' && !this.withHidden) this.cover(rows, rangeOf(ref), NOT_CALCULATED);
    }
    return this.take(rows);
  }
}

/** The rows have holes where cells are blank. Throws a RangeError if the workbook is too large. */
export function readWorkbook(
  bytes: Uint8Array,
  withHidden = false,
  parts = new Parts(bytes),
  /** Gets the text that no cell shows: page headers, filters, lists of choices and the strings of deleted cells. */
  onRest?: (text: string) => void,
): { name: string; rows: Row[] }[] {
  const book = Object.assign(new Workbook(parts), { withHidden });
  const main = parts.has('_rels/.rels') ? parts.links('').find(({ type }) => type === 'officeDocument') : undefined;
  const path = main?.path ?? 'xl/workbook.xml';
  const entries: XmlNode['attributes'][] = [];
  parts.read(path, {
    workbookPr: ({ attributes }) => (book.countsFrom1904 ||= isTrue(attributes.date1904)),
    calcPr: (settings) => (book.awaitsCalculation = awaitsCalculation(settings)),
    sheet: ({ attributes }) => entries.push(attributes),
  });
  const paths = new Map<string, string>();
  for (const link of parts.links(path)) {
    paths.set(link.id, link.path);
    if (link.type === 'sharedStrings') parts.read(link.path, { si: (item) => book.strings.push(richText(item)) });
    if (link.type === 'styles') book.readStyles(link.path);
  }
  const sheets = entries
    .filter(({ state = 'visible', id = '' }) => (withHidden && paths.has(id)) || state === 'visible')
    .map(({ name = '', id = '' }) => ({ name, rows: book.readSheet(paths.get(id) ?? '') }));
  onRest?.([...book.besideCells, ...book.strings.filter((_, at) => !book.usedStrings.has(at))].join('\n'));
  return sheets;
}
