// Lays out the node's tables for people, as client/books/report_sheet.cc does. The workbook and the page draw these sheets.
import type { Book, BookTable } from '@sanquan/client';
import { money, t, visible } from '../../frame';
import { headingOf, nameIn } from './book';
import { isBalance } from './entries';

export interface Cell {
  text: string;
  /** Without one, the cell is text, whatever it looks like. */
  kind?: 'number' | 'money' | 'day' | 'time';
}

export interface ReportSheet {
  name: string;
  title: string;
  columns: { name: string; heading: string; isTechnical?: boolean; isToFill?: boolean }[];
  rows: { cells: Cell[]; isTotal: boolean }[];
}

const TECHNICAL = /^(id|height|transaction|kind|subject|reference|asset|order|sales?|key|(opening|closing)_height)$/;
const LEADING = /^(time|counterparty|entry|order_reference|title)$/;
const BEIJING_MS = 8 * 3_600_000; // Months are those of Beijing, whatever clock the reader has chosen.
const LAST_MS = Date.UTC(9999, 11, 31);

export const beijingTime = (ms: string) =>
  new Date(Math.min(Number(ms) + BEIJING_MS, LAST_MS)).toISOString().slice(0, 19).replace('T', ' ');

function cellOf(book: Book, row: BookTable['rows'][number], name: string, type: string): Cell {
  const value = row[name];
  if (value === undefined) return { text: row.hidden?.includes(name) ? t('（无权查看）', '(hidden)') : '' };
  if (Array.isArray(value)) return { text: value.join(' ') };
  if (type === 'money') {
    const digits = money(value, String(row.currency)).replace(/^\D+/, '');
    return { text: value.startsWith('-') ? `-${digits}` : digits, kind: 'money' };
  }
  if (type === 'time') {
    const text = beijingTime(value);
    return name.startsWith('licence_') ? { text: text.slice(0, 10), kind: 'day' } : { text, kind: 'time' };
  }
  if (type === 'number') return { text: value, kind: 'number' };
  return { text: type === 'party' ? nameIn(book, value) : visible(t(String(row[`${name}_zh`] ?? value), value)) };
}

function columnsOf(table: BookTable) {
  const columns = table.columns.flatMap((column) => {
    const [{ name, type }, heading] = [column, headingOf(column)];
    const own = { name, member: name, type, heading, isTechnical: TECHNICAL.test(name) };
    const id = { name: `${name}_id`, type: 'text', heading: t(`${heading}编号`, `${heading} id`), isTechnical: true };
    return type === 'party' ? [own, { ...own, ...id }] : [own];
  });
  const rank = ({ name, isTechnical }: (typeof columns)[number]) =>
    Number(isTechnical) - Number(table.name === 'statement' && LEADING.test(name));
  return columns.sort((one, other) => rank(one) - rank(other));
}

export const sheetsOf = (book: Book): ReportSheet[] =>
  book.tables.map((table) => {
    const columns = columnsOf(table);
    const rows = table.rows.map((row) => ({
      cells: columns.map(({ member, type }) => cellOf(book, row, member, type)),
      isTotal: isBalance(row),
    }));
    return { name: table.name, title: headingOf(table), columns, rows };
  });
