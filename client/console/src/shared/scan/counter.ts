// Names and counts the tables of one file, as rows/table_feed.cc and inspection.cc in client/inspect do.
// Past a limit, it throws a RangeError.
import { bytesOf } from '../sheets/cells';
import { budget } from '../sheets/workbook-parts';
import { commonType, typeOf } from './cell-type';
import { mayIdentify } from './headings';
import { holdsIdentifier, IdentifierTally } from './identifiers';
import { INSPECTOR_VERSION, NOTES_COLUMN, type Column, type Inspection } from './inspection';
import { plainForm } from './plain-form';

export const TABLES_MAX = 1000;
const UNREAD_NAMES_MAX = 20;
const [COLUMNS_MAX, FILE_COLUMNS_MAX, ROWS_MAX, HEADING_BYTES_MAX] = [4096, 100_000, 1 << 23, 256];

interface Table {
  name: string;
  columns: { name: string; type: string; filled: number; tally: IdentifierTally }[];
  /** One for each row. */
  hashes: number[];
}

const sumOf = (numbers: number[]) => numbers.reduce((sum, one) => sum + one, 0);
const isPadding = (unit: number) => unit <= 0x20 || (unit >= 0xa0 && [0xa0, 0x3000, 0xfeff, 0x200b].includes(unit));
export const innerName = (...names: string[]) => names.filter(Boolean).join('/');

function unpadded(cell = ''): string {
  let [start, end] = [0, cell.length];
  while (start < end && isPadding(cell.charCodeAt(start))) start++;
  while (start < end && isPadding(cell.charCodeAt(end - 1))) end--;
  return cell.slice(start, end);
}

/** Without padding, and without the empty cells at the end. */
export function trimmed(line: string[]): string[] {
  const cells = [...line].map(unpadded);
  while (cells.at(-1) === '') cells.pop();
  return cells;
}

/** It has 53 bits, so two of a million different rows share one in about one file of 18,000. */
function hashOf(cells: string[]): number {
  let [low, high] = [1, 2];
  for (const cell of cells)
    for (let at = 0; at <= cell.length; at++) {
      const unit = at < cell.length ? cell.charCodeAt(at) : -1;
      low = Math.imul(low ^ (low >>> 15) ^ unit, 0x9e3779b1);
      high = Math.imul((high ^ (high >>> 13)) + low, 0x85ebca6b);
    }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

const repeatsIn = ({ hashes }: Table) =>
  Float64Array.from(hashes)
    .sort()
    .reduce((sum, hash, at, all) => sum + Number(hash === all[at - 1]), 0);

function counted(name: string, kinds: number[], type = 'string', empty = 0): Column {
  const [id_number, mobile, bank_card, email] = kinds;
  const identifiers = id_number + mobile + bank_card + email;
  return {
    name,
    type,
    empty,
    identifiers,
    ...(identifiers > 0 && { type: 'string', kinds: { id_number, mobile, bank_card, email } }),
  };
}

export class Counter {
  readonly tables: Table[] = [];
  private readonly unread: string[] = [];
  private readonly loose = [0, 0, 0, 0];
  private table: Table = { name: '', columns: [], hashes: [] };
  private readonly names = new Set<string>();
  private readonly notes = new IdentifierTally();
  private readonly spendColumns = budget(FILE_COLUMNS_MAX);
  private readonly spendRows = budget(ROWS_MAX);

  get width(): number {
    return this.table.columns.length;
  }

  private get sheets(): Table[] {
    return this.tables.filter(({ columns }) => columns.length);
  }

  begin(given: string): void {
    const { sheets } = this;
    let name = this.publicName(given, sheets.length);
    while (sheets.some((sheet) => sheet.name === name)) name += `#${sheets.length + 1}`;
    this.names.clear();
    this.table = { name, columns: [], hashes: [] };
    if (this.tables.push(this.table) > TABLES_MAX) throw new RangeError('too many tables');
  }

  /** A heading that is empty, or unfit to be published, gives way to the column's number. */
  addColumn(heading = ''): void {
    if (this.width === COLUMNS_MAX) throw new RangeError('too many columns');
    this.spendColumns(1);
    const number = `#${this.width + 1}`;
    let name = unpadded(heading).replace(/[^!-\uffff]+/g, ' ');
    if (bytesOf(name + number) > HEADING_BYTES_MAX || mayIdentify(name)) {
      this.addMargin(trimmed([heading]));
      name = '';
    }
    while (!name || this.names.has(name)) name += number;
    this.names.add(name);
    this.table.columns.push({
      name: this.publicName(name, this.width),
      type: 'any',
      filled: 0,
      tally: new IdentifierTally(),
    });
  }

  addRow(cells: string[]): void {
    if (cells.length === 0) return;
    this.spendRows(1);
    while (this.width < cells.length) this.addColumn();
    this.table.hashes.push(hashOf(cells));
    cells.forEach((cell, at) => {
      if (!cell) return;
      const [column, type] = [this.table.columns[at], typeOf(cell)];
      column.filled++;
      if (column.type !== 'string')
        column.type = commonType(column.type, type === 'string' ? typeOf(plainForm(cell)) : type);
      column.tally.add(cell, type);
    });
  }

  /** A title, a total or a note is not a row, but it may hold identifiers. */
  addMargin(cells: string[]): void {
    this.notes.add(`${cells.filter(Boolean).join(';')};`);
  }

  /** A text that belongs to no table is judged alone. */
  addText(text: string): void {
    const tally = new IdentifierTally();
    tally.add(text);
    tally.counts('').forEach((found, kind) => (this.loose[kind] += found));
  }

  noteUnread(name: string): void {
    this.addText(name);
    this.unread.push(bytesOf(name) > HEADING_BYTES_MAX || holdsIdentifier(name) ? `#${this.unread.length + 1}` : name);
  }

  finish(bytes: number, failure?: string): Inspection {
    const { sheets } = this;
    const columns = sheets.flatMap(({ name: sheet, columns: all, hashes }): Column[] =>
      all.map(({ name, tally, type, filled }) => ({
        ...counted(name, tally.counts(name), type, hashes.length - filled),
        ...(sheet && sheets.length > 1 && { sheet }),
      })),
    );
    const notes = counted(
      NOTES_COLUMN,
      this.notes.counts('').map((found, kind) => found + this.loose[kind]),
    );
    if (notes.identifiers) columns.push(notes);
    const { unread } = this;
    const common = {
      version: INSPECTOR_VERSION,
      bytes,
      identifiers: sumOf(columns.map((one) => one.identifiers)),
      ...(unread.length > 0 && { skipped_files: unread.length, unread_parts: unread.slice(0, UNREAD_NAMES_MAX) }),
    };
    if (failure || sheets.length === 0) {
      const findings = columns.filter((one) => one.identifiers).map((one) => ({ ...one, empty: 0 }));
      return {
        ...common,
        inspected: false,
        reason: failure ?? 'unreadable',
        rows: 0,
        repeated_rows: 0,
        columns: findings,
      };
    }
    return {
      ...common,
      inspected: true,
      rows: sumOf(sheets.map(({ hashes }) => hashes.length)),
      repeated_rows: sumOf(sheets.map(repeatsIn)),
      ...(sheets.length > 1 && { sheets: sheets.map(({ name, hashes }) => ({ name, rows: hashes.length })) }),
      columns,
    };
  }

  /** SECURITY: names are published, and a JSON key or a sheet may be called after a person's number. */
  private publicName(name: string, index: number): string {
    if (name !== NOTES_COLUMN && !holdsIdentifier(name)) return name;
    this.notes.add(name);
    return `#${index + 1}`;
  }
}
