// What a list says about each total, as in client/books/invoice_total.cc.
// A row without a total covers all that is open, so a sum that went unread would be recorded as quite another one.
import { t } from '../../../../frame';
import { isPlaceholder, plainCell, type Row } from '../../../../shared/sheets/cells';
import { castsDoubt, cellSays, currencyNamed, headingHas } from './unread-money';

/** A field that the table lacks has the column -1. */
export interface Layout {
  header: Row;
  columns: Record<string, number>;
}

/** A total may have a minus sign. It is empty if the row holds no money. */
type Reading = { total: string } | { fault: string };

/** A table's totals come from one source: `total`, or `net` with `tax`, or `amount`. */
export function withMoneyChosen(header: Row, found: Layout['columns']): Layout['columns'] {
  const columns = { ...found };
  const says = (field: string, kind: string) => headingHas(header.cells[columns[field]], kind);
  // Headings are matched without their notes, but the note of 金额（不含税） decides what it is.
  for (const field of ['total', 'amount'].filter((one) => says(one, 'net-words'))) {
    if (columns.net < 0) columns.net = columns[field];
    columns[field] = -1;
  }
  if (columns.total < 0 && says('amount', 'gross-words')) columns.total = columns.amount;
  if (says('tax', 'count-words')) columns.tax = -1;
  if (columns.total >= 0) return { ...columns, net: -1, tax: -1, amount: -1 };
  return { ...columns, [columns.net >= 0 ? 'amount' : 'tax']: -1 };
}

export const columnName = ({ header }: Layout, at: number) => plainCell(header.cells[at]) || `#${at + 1}`;

export const unreadColumns = ({ columns }: Layout, { cells }: Row) =>
  [...cells.keys()].filter((at) => plainCell(cells[at]) && !Object.values(columns).includes(at));

/** Exact, and undefined unless each sum is written as -1,250.00 or 1250. */
export function addSums(sums: string[]): string | undefined {
  const read = sums.map((sum) => /^(-?(?:\d+|\d{1,3}(?:,\d{3})+))(?:\.(\d+))?$/.exec(sum) ?? []);
  if (read.some((parts) => !parts.length)) return undefined;
  const places = Math.max(...read.map((parts) => parts[2]?.length ?? 0));
  const scaled = ([, whole, fraction = '']: string[]) =>
    BigInt(whole.replaceAll(',', '') + fraction.padEnd(places, '0'));
  const total = read.map(scaled).reduce((sum, one) => sum + one);
  const digits = String(total)
    .replace('-', '')
    .padStart(places + 1, '0');
  return (total < 0n ? '-' : '') + (places ? `${digits.slice(0, -places)}.${digits.slice(-places)}` : digits);
}

function addTax(net: string, written: string): Reading {
  // An exempt invoice prints stars in place of its VAT.
  const tax = written === '***' || cellSays(written, 'exempt-words') ? '0' : written;
  const total = addSums([net, tax]);
  if (total && (net.startsWith('-') === tax.startsWith('-') || Number(tax) === 0)) return { total };
  return {
    fault: t(
      '不含税金额和税额须同时填写，写作 1,250.00，且正负一致。',
      'Give both the sum before VAT and the VAT, written as 1,250.00 and with the same sign.',
    ),
  };
}

function doubtOfOtherMoney(layout: Layout, row: Row): string | undefined {
  const amount = plainCell(row.cells[layout.columns.amount]);
  const other = unreadColumns(layout, row).find((at) =>
    castsDoubt(layout.header.cells[at], plainCell(row.cells[at]), amount),
  );
  if (other === undefined) return undefined;
  const [unread, vague] = [other, layout.columns.amount].map((at) => columnName(layout, at));
  return amount
    ? t(
        `表中另有“${unread}”列，无法确定“${vague}”是否为价税合计。如已含税，请将其改名为“价税合计”；否则改名为“不含税金额”。`,
        `Beside the column “${unread}”, “${vague}” may not be the total. Rename it “Total” if it includes VAT, and otherwise “Net”.`,
      )
    : t(
        `该行没有价税合计，且“${unread}”列未被读取。请在“价税合计”列中填写含税金额。`,
        `It has no total, and the column “${unread}” was not read. Give the sum with VAT in a column named “Total”.`,
      );
}

export function readTotal(layout: Layout, row: Row): Reading {
  const cell = (field: string, from = row) => plainCell(from.cells[layout.columns[field]]);
  const isFilled = (field: string) => cell(field) && !isPlaceholder(cell(field));
  const sum = (field: string) =>
    cell(field)
      .replace(/[¥￥元]|CNY|RMB/gi, '')
      .trim()
      .replace(/^\((.*)\)$/, '-$1');
  const stated = isFilled('new-total') ? 'new-total' : 'total';
  if ([stated, 'net', 'tax', 'amount'].some((field) => /万|千|thousand/i.test(cell(field, layout.header))))
    return { fault: t('金额请以元为单位。', 'Give the total in yuan.') };
  if (sum(stated)) return { total: sum(stated) };
  if (isFilled('net') || isFilled('tax')) return addTax(sum('net'), sum('tax'));
  const fault = doubtOfOtherMoney(layout, row);
  return fault ? { fault } : { total: sum('amount') };
}

/** The currency that is `stated`, and those that the row's sums or their headings name. */
export function currenciesOf({ header, columns }: Layout, { cells }: Row, stated: string): string[] {
  const filled = ['new-total', 'total', 'net', 'tax', 'amount']
    .map((field) => columns[field])
    .filter((at) => cells[at]);
  const named = filled.flatMap((at) => [header.cells[at], cells[at]]).map(currencyNamed);
  return [...new Set([stated, ...named])].filter(Boolean);
}
