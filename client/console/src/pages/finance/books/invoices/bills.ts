// A bill is what one issuer must invoice to one customer for a month, with its sales and the invoices recorded so far.
import type { Book } from '@sanquan/client';
import type { Entry } from '../../../../shared/books/entries';
import { rowsOf } from '../../../../shared/records/tables';

export type Heading = Record<'month' | 'document' | 'issuer' | 'customer' | 'currency', string>;

/** A bill, or with `sale` one of its items. */
export type Owed = Heading &
  Record<'total' | 'invoiced' | 'missing', string> &
  Partial<Record<'issuer_code' | 'customer_code' | 'sale' | 'order_reference' | 'status' | 'status_zh', string>> &
  Partial<Record<'vat_rate' | 'vat_rate_zh' | 'before_vat' | 'vat' | 'vat_outside', string>> &
  Partial<Record<'invoices' | 'corrects', string[]>>;
export type Item = Owed & Entry & { sale: string; time: string; asset?: string };
export type Recorded = Heading & { number: string; total: string; status: string; sales?: string[] };
export type Bill = Owed & { key: string; sales: Item[]; recorded: Recorded[] };

/** What an invoice's `sales` can name besides a sale, as in ledger/model/invoice_links.h. */
export const [PREPAID, REVERSES] = ['prepaid:', 'reverses:'];
export const reversedBy = ({ sales = [] }: Recorded) =>
  sales[0]?.startsWith(REVERSES) ? sales[0].slice(REVERSES.length) : '';

const keyOf = (row: Heading) => [row.month, row.document, row.issuer, row.customer, row.currency].join();
export const isCreditNote = ({ document }: Heading) => document === 'credit-note';
export const isOpen = ({ missing }: Owed) => BigInt(missing) > 0n;

export function billsOf(book: Book | undefined, table: 'to_issue' | 'to_receive'): Bill[] {
  const bills = new Map<string, Bill>();
  for (const row of rowsOf<Owed>(book, table))
    bills.set(keyOf(row), { ...row, key: keyOf(row), sales: [], recorded: [] });
  for (const item of rowsOf<Item>(book, 'items')) bills.get(keyOf(item))?.sales.push(item);
  for (const one of rowsOf<Recorded>(book, 'recorded'))
    if (one.status !== 'void')
      bills.get(keyOf(reversedBy(one) ? { ...one, document: 'invoice' } : one))?.recorded.push(one);
  return [...bills.values()];
}

/** Each order that may be invoiced in advance, as a bill of its own. */
export const prepaidBills = (book: Book | undefined): Bill[] =>
  rowsOf<Item>(book, 'prepaid').map((item) => ({ ...item, key: item.sale, sales: [item], recorded: [] }));

/** The fields of a `record_invoice`. */
export const invoiceFor = (owed: Heading & Pick<Owed, 'sale'>, number: string, amount: string) => ({
  number,
  customer: owed.customer,
  month: owed.month,
  total: { currency: owed.currency, amount },
  credit_note: isCreditNote(owed),
  sales: owed.sale ? [owed.sale] : [],
});
export type Invoice = ReturnType<typeof invoiceFor>;
