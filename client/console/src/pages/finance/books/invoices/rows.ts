// An issuer's rows of the node's tables, which the planner uses up, as in client/books/invoice_rows.cc.
import type { Book } from '@sanquan/client';
import { rowsOf } from '../../../../shared/records/tables';
import { billsOf, isCreditNote, PREPAID, reversedBy, type Heading, type Item, type Owed, type Recorded } from './bills';
import { Index, type TypedInvoice } from './lines';
import { upperCell } from './values';

/** `left` is what is left to invoice, and `sum` is the month's sum to which the row counts. */
export type Target = Heading & { left: bigint; sales: string[]; sum?: Target; vat_rate?: string; isPrepaid?: boolean };
/** A recorded invoice's part for one month. Its `left` is what is not reversed. */
export type Part = Target & Recorded;

export const sumOf = (amounts: bigint[]) => amounts.reduce((sum, one) => sum + one, 0n);
export const leftOf = (rows: Target[]) => sumOf(rows.map(({ left }) => left));
const targetOf = (row: Owed, sum?: Target): Target => ({
  ...row,
  left: BigInt(row.missing),
  sales: row.sale ? [row.sale] : [],
  sum,
});
const orderOf = (sale: string) => sale.replace(PREPAID, '');

export class InvoiceRows {
  readonly byCustomer = new Index<Target>();
  readonly bySale = new Index<Target>();
  readonly byNumber = new Index<Part>();
  readonly invoicesByCustomer = new Index<Part>();
  /** By the number that the refunds correct. */
  readonly refunded = new Index<bigint>();
  readonly voided = new Set<string>();

  constructor(
    private readonly book: Book,
    issuer: string,
  ) {
    const sums = new Map<Recorded, Target>();
    for (const bill of billsOf(book, 'to_issue')) {
      const sum = targetOf(bill);
      this.byCustomer.add(this.namesOf(bill), sum);
      if (bill.corrects) this.refunded.add(bill.corrects, -BigInt(bill.total));
      for (const item of bill.sales) this.addItem(item, targetOf(item, sum));
      for (const one of bill.recorded) sums.set(one, sum);
    }
    for (const item of rowsOf<Item>(book, 'prepaid')) {
      // An order whose months are being invoiced must not be invoiced once more as a whole.
      if (item.issuer !== issuer || this.bySale.all(orderOf(item.sale)).some(({ left }) => !left)) continue;
      const target = { ...targetOf(item), isPrepaid: true };
      this.addItem(item, target);
      this.byCustomer.add(this.namesOf(item), target);
    }
    this.addRecorded(
      rowsOf<Recorded>(book, 'recorded').filter((one) => one.issuer === issuer),
      sums,
    );
  }

  isFor = (row: Heading, customer: string) => ['', ...this.namesOf(row)].includes(customer);

  fits(row: Heading, typed: TypedInvoice): boolean {
    return (
      isCreditNote(row) === typed.isCredit &&
      this.isFor(row, typed.customer) &&
      (['issuer', 'month', 'currency'] as const).every((field) => ['', row[field]].includes(typed[field]))
    );
  }

  /** The open rows of its sale or else its customer, with the prepaid ones last. */
  owed(typed: TypedInvoice): Target[] {
    const named = typed.sale ? this.bySale.all(typed.sale) : this.byCustomer.all(typed.customer);
    return named.filter((row) => row.left > 0n && this.fits(row, typed));
  }

  /** The only way in which some of those rows add up to the total. */
  addingUpTo(owed: Target[], total: bigint): Target[] | undefined {
    // What is paid out is invoiced first, even if a pending order has the same price.
    const paidOut = owed.filter(({ isPrepaid }) => !isPrepaid);
    const open = total <= leftOf(paidOut) ? paidOut : owed;
    const exact = open.filter(({ left }) => left === total);
    if (open.some(({ customer, currency }) => customer !== open[0].customer || currency !== open[0].currency))
      return undefined;
    if (exact.length) return exact.length > 1 && !exact[1].isPrepaid ? undefined : [exact[0]];
    return [
      paidOut,
      open.filter(({ isPrepaid }) => isPrepaid),
      // What a prepaid order has paid out already would count twice.
      open.filter(({ isPrepaid, sales }) => !isPrepaid || this.bySale.all(orderOf(sales[0])).length === 1),
    ].find((rows) => leftOf(rows) === total);
  }

  /** Takes so much of a recorded invoice back, so that it can be invoiced again. */
  reopen(invoice: Part, amount: bigint): void {
    const { sum, sales } = invoice;
    invoice.left -= amount;
    if (!sum) return;
    sum.left += amount;
    for (const item of sales.flatMap(this.bySale.all)) if (item.sum === sum) item.left += amount;
    // Only an invoice that names a prepaid order keeps it in this sum.
    sum.sales.push(...sales.filter((sale) => sale.startsWith(PREPAID)));
  }

  private namesOf({ customer }: Heading): string[] {
    return [customer, ...Object.values(this.book.names[customer] ?? {})].map(upperCell);
  }

  private addItem({ sale, order_reference }: Item, target: Target): void {
    this.bySale.add([sale, orderOf(sale), order_reference], target);
  }

  private addRecorded(recorded: Recorded[], sums: Map<Recorded, Target>): void {
    for (const { number, status } of recorded) if (status === 'void') this.voided.add(number);
    const valid = recorded.filter(({ status }) => status !== 'void');
    for (const one of valid) {
      const part = { sales: [], ...one, left: BigInt(one.total), sum: sums.get(one) };
      this.byNumber.add([one.number], part);
      this.invoicesByCustomer.add(this.namesOf(one), part);
    }
    for (const red of valid)
      for (const blue of this.byNumber.all(reversedBy(red)))
        if (blue.month === red.month) blue.left -= BigInt(red.total);
  }
}
