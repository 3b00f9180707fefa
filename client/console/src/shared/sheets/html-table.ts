// Reads the HTML that portals export under the name .xls, as client/import/sheets/html_table.cc does. Nothing is run or loaded.
import { Parser } from 'htmlparser2';
import type { Row } from './cells';
import { Grid } from './grid';

const COLUMN_SPAN_MAX = 1000;
const ROW_SPAN_MAX = 65_534;

const isCell = (tag: string) => tag === 'td' || tag === 'th';
const spanOf = (written: string, most: number) => Math.min(Math.max(parseInt(written) || 1, 1), most);

class HtmlTables extends Grid {
  cell?: { column: number; text: string };
  /** For each column, the last row of its latest cell. */
  coveredUntil: number[] = [];
  row = 0;
  nextColumn = 0;
  innerTables = 0;
  isInRow = false;
  isInCode = false;
  hasValues = false;

  onopentag(tag: string, attributes: Record<string, string>): void {
    this.isInCode = tag === 'script' || tag === 'style';
    if (tag === 'table') this.openTable();
    else if (/^(br|p|div|li)$/.test(tag) || (isCell(tag) && this.innerTables)) this.write('\n');
    else if (tag === 'tr' && !this.innerTables) this.openRow();
    else if (isCell(tag)) this.openCell(attributes);
  }

  onclosetag(tag: string): void {
    this.isInCode = false;
    if (this.innerTables) this.innerTables -= Number(tag === 'table');
    else if (isCell(tag) || tag === 'tr' || tag === 'table') {
      this.closeCell();
      this.isInRow &&= isCell(tag);
    }
  }

  ontext(text: string): void {
    if (!this.isInCode) this.write(text.replace(/[\t\r\n]/g, ' '));
  }

  write(text: string): void {
    if (this.cell) this.cell.text += text;
  }

  /** A table beside other values is part of its cell's text. Otherwise the outer table only lays out the page. */
  openTable(): void {
    if (this.cell && this.hasValues) this.innerTables++;
    else {
      this.closeCell();
      [this.coveredUntil, this.isInRow] = [[], false];
    }
  }

  openRow(): void {
    this.closeCell();
    this.row++;
    [this.nextColumn, this.hasValues, this.isInRow] = [0, false, true];
  }

  openCell({ colspan, rowspan }: Record<string, string>): void {
    this.closeCell();
    if (!this.isInRow) this.openRow();
    for (; this.coveredUntil[this.nextColumn] >= this.row; this.nextColumn++) this.spendCovered(1);
    const [left, width] = [this.nextColumn, spanOf(colspan, COLUMN_SPAN_MAX)];
    const bottom = this.row + spanOf(rowspan, ROW_SPAN_MAX) - 1;
    this.spendCovered(width);
    while (this.nextColumn < left + width) this.coveredUntil[this.nextColumn++] = bottom;
    if (bottom > this.row) this.merges.push({ top: this.row, bottom, left, right: left + width - 1 });
    this.cell = { column: left, text: '' };
  }

  closeCell(): void {
    if (this.cell?.text.trim()) {
      const text = this.cell.text.replace(/[ \n]+/g, (gap) => (gap.includes('\n') ? '\n' : ' '));
      this.put(this.row, this.cell.column, text);
      this.hasValues = true;
    }
    this.cell = undefined;
  }
}

/** The parser closes whatever is open, so a download that ended inside a cell would pass. */
export function isCutOff(page: string): boolean {
  const lower = page.toLowerCase();
  return !/<\/(table|html)/.test(lower.slice(lower.lastIndexOf('<td') + 1));
}

/** All but the text of the cells. A cell's attributes only repeat its value, but a link or a comment inside it may hold more. */
export function outsideCells(page: string): string {
  let isInCell = false;
  return page.replace(/<[^<]*/g, (part) => {
    const opensCell = /^<t[dh]\b/i.test(part);
    isInCell = opensCell || (isInCell && !/^<\/?(t[dh]|table)\b/i.test(part));
    if (opensCell) return '';
    return isInCell ? part.slice(0, part.indexOf('>') + 1) : part;
  });
}

/** The rows of all tables, one below the other. */
export function readHtmlTables(page: string): Row[] {
  const tables = new HtmlTables();
  new Parser(tables).end(page);
  return tables.take();
}
