// Sorts the lines of a sheet into titles, header, rows and foot, as client/inspect/rows/table_layout.cc does.
import { bytesOf } from '../sheets/cells';
import { trimmed, type Counter } from './counter';
import { findTop, isFoot, isProse, isSameRow } from './headings';

const [TOP_ROWS_MAX, TOP_BYTES_MAX, CELL_COST] = [200, 4 << 20, 32];
const [FOOT_ROWS_MAX, FOOT_CELL_BYTES_MAX] = [20, 1024];

const mayBeFoot = (cells: string[], label: string, width: number) =>
  width !== 1 &&
  !/^\d/.test(label) &&
  (cells.length < Math.min(3, width) || /[计計：]|^共|:$|otal|OTAL|^Sum$/.test(label)) &&
  cells.every((cell) => bytesOf(cell) <= FOOT_CELL_BYTES_MAX);

/** The empty columns before a table. Without a header, they may be the table's own. */
function indentOf(rows: string[][]): number {
  const indent = Math.min(...rows.map((row) => row.findIndex(Boolean)));
  return indent && findTop(rows.map((row) => row.slice(indent))).height ? indent : 0;
}

export class Layout {
  /** Absent until the top of the table is settled. */
  private header?: string[][];
  private readonly held: string[][] = [];
  private heldBytes = 0;
  private indent = 0;

  constructor(
    private readonly counter: Counter,
    private readonly name: string,
    private readonly mayBeProse = false,
  ) {}

  /** The lines before a failure are counted too, because they may hold identifiers. */
  read(lines: Iterable<string[]>): void {
    try {
      for (const line of lines) this.add(trimmed(line));
    } finally {
      this.finish();
    }
  }

  private add(cells: string[]): void {
    const beside = cells.splice(0, this.indent);
    if (beside.some(Boolean)) this.counter.addMargin(beside);
    if (cells.length === 0) return;
    if (this.header) return this.addBelowTop(cells);
    this.heldBytes += cells.length * CELL_COST + bytesOf(cells.join(''));
    if (this.held.push(cells) >= TOP_ROWS_MAX || this.heldBytes >= TOP_BYTES_MAX) this.settleTop();
  }

  private settleTop(): void {
    this.indent = indentOf(this.held);
    const rows = this.held.splice(0).map((row) => row.slice(this.indent));
    const { titles, height, headings } = findTop(rows);
    const hasHeader = height > 0 && (rows.length > 1 || headings.length > 1);
    if (this.mayBeProse && !hasHeader && isProse(rows)) throw new Error('the text is not a table');
    this.counter.begin(this.name);
    for (const heading of headings) this.counter.addColumn(heading);
    for (const row of rows.splice(0, titles)) this.counter.addMargin(row);
    this.header = rows.splice(0, height);
    for (const row of rows) this.addBelowTop(row);
  }

  private addBelowTop(cells: string[]): void {
    if (this.header?.some((row) => isSameRow(row, cells))) return;
    const [label = '', { width }] = [cells.find(Boolean), this.counter];
    if (!mayBeFoot(cells, label, width)) this.release(this.held.push(cells));
    else if (/小计$|^(本页合计|Subtotal)$/.test(label) && isFoot(cells, width)) this.counter.addMargin(cells);
    else if (this.held.push(cells) === 2 * FOOT_ROWS_MAX) this.release(FOOT_ROWS_MAX);
  }

  private release(count: number): void {
    for (const row of this.held.splice(0, count)) this.counter.addRow(row);
  }

  private finish(): void {
    if (!this.header && this.held.length) this.settleTop();
    let isInFoot = false;
    for (const row of this.held) {
      isInFoot = isFoot(row, this.counter.width) || (isInFoot && row.length === 1);
      if (isInFoot) this.counter.addMargin(row);
      else this.counter.addRow(row);
    }
  }
}
