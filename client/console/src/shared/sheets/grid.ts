// What the readers of .xlsx, .xls and HTML share: their limits, and merged cells. Too large a file throws a RangeError.
import type { Row } from './cells';
import { budget } from './workbook-parts';

const CELLS_MAX = 4_000_000;
const CHARACTERS_MAX = 64 << 20;
export const FORMAT_COST = 4096;

/** Rows count from 1, and columns from 0. */
export type Range = Record<'top' | 'bottom' | 'left' | 'right', number>;

/** The position of the first row that has at least this number. */
function positionOf(rows: Row[], number: number): number {
  let [low, high] = [0, rows.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (rows[middle].number < number) low = middle + 1;
    else high = middle;
  }
  return low;
}

const rowsIn = (rows: Row[], { top, bottom, left, right }: Range) =>
  left < 0 || right < left ? [] : rows.slice(positionOf(rows, top), positionOf(rows, bottom + 1));

export class Grid {
  readonly spendCells = budget(CELLS_MAX);
  readonly spendCovered = budget(CELLS_MAX);
  readonly spendText = budget(CHARACTERS_MAX);
  readonly merges: Range[] = [];
  countsFrom1904 = false;
  /** An inspection reads all that a buyer gets: hidden sheets, and the values that a format hides or scales. */
  withHidden = false;
  readonly #rows = new Map<number, Row>();

  textOf(shown: string, stored: string): string {
    return this.withHidden && /^#.*!$/.test(shown) ? stored : shown;
  }

  /** For cells that come in any order. */
  put(number: number, column: number, text: string): void {
    if (!text.trim()) return;
    const row: Row = this.#rows.get(number) ?? { number, cells: [], copies: [], countsFrom1904: this.countsFrom1904 };
    this.#rows.set(number, row);
    this.#write(row, column, text.trim());
  }

  /** Gives `text` to the cells of a range after its first. */
  cover(rows: Row[], range: Range, text: string): void {
    for (const { number, cells } of rowsIn(rows, range)) {
      this.spendCovered(1 + cells.length);
      cells.fill(text, number === range.top ? range.left + 1 : range.left, range.right + 1);
    }
  }

  /** Ends a sheet, and repeats each merged cell in its rows. These have holes where cells are blank. */
  take(rows = [...this.#rows.values()].sort((one, other) => one.number - other.number)): Row[] {
    this.#rows.clear();
    const merges = this.merges.splice(0);
    for (const merge of merges) this.cover(rows, merge, '');
    const filled = rows.filter(({ cells }) => cells.some(Boolean));
    for (const merge of merges) {
      const [first, ...below] = rowsIn(filled, merge);
      const text = first?.number === merge.top && first.cells[merge.left];
      if (!text) continue;
      for (const row of below) {
        this.#write(row, merge.left, text);
        row.copies?.push(merge.left);
      }
    }
    return filled;
  }

  #write(row: Row, column: number, text: string): void {
    this.spendCells(Math.max(0, column + 1 - row.cells.length));
    this.spendText(text.length);
    row.cells[column] = text;
  }
}
