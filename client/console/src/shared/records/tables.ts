// The tables of the journal, the market report and the alerts (docs/reference/journal.md, reports.md, alerts.md).
// The node leaves out empty cells.
import type { api } from '@sanquan/client';
import { money, t, word } from '../../frame';

export type Sheet = api.Tables;

export interface JournalRow {
  id: string;
  time: string;
  transaction: string;
  operation: string;
  kind: string;
  code: string;
  subject?: string;
  asset?: string;
  sector?: string;
  sender?: string;
  seller?: string;
  buyer?: string;
  currency?: string;
  amount?: string;
  reference?: string;
  movements?: { party: string; amount: string }[];
  hidden?: string[];
}

export function rowsOf<Row>(sheet: Pick<Sheet, 'tables'> | undefined, table: string): Row[] {
  return (sheet?.tables.find(({ name }) => name === table)?.rows ?? []) as Row[];
}

export function kindName(kind: string): string {
  const names: Record<string, string> = {
    sale: t('所有权转让', 'Sale of ownership'),
    shares: t('份额转让', 'Transfer of shares'),
    settlement: t('订单结算', 'Settled order'),
    'paid-use': t('付费使用', 'Paid use'),
    refund: t('退款', 'Refund'),
  };
  return names[kind] ?? word(kind);
}

/** What stands in an empty cell, so that a hidden value is not mistaken for none. */
export function blank(row: JournalRow, column: string): string {
  return row.hidden?.includes(column) ? t('未公开', 'Undisclosed') : '–';
}

export function amountOf(row: JournalRow): string {
  return row.amount && row.currency ? money(row.amount, row.currency) : blank(row, 'amount');
}
