// Matches a file's invoices with what the node says is owed, as client/books/invoice_plan.cc does.
import type { Book } from '@sanquan/client';
import { money, parseMoney, t } from '../../../frame';
import { billsOf, invoiceFor, isCreditNote, type Bill, type Invoice, type Owed, type Recorded } from './bills';
import type { TypedInvoice } from './file';
import { upperCell } from './values';

type Target = { bill: Bill; owed: Owed };

class Index<Value> extends Map<string, Value[]> {
  add(keys: (string | undefined)[], value: Value): void {
    for (const key of new Set(keys)) if (key) this.set(key, this.all(key)).all(key).push(value);
  }
  all = (key: string) => this.get(key) ?? [];
}

const badTotal = () => t('价税合计请写作 1,250.00。', 'Write the total as 1,250.00.');

class Planner {
  readonly fresh = new Index<Invoice>();
  readonly known = new Set<Recorded>();
  private readonly byCustomer = new Index<Target>();
  private readonly bySale = new Index<Target>();
  private readonly byNumber = new Index<Recorded>();
  private readonly used = new Map<Owed, bigint>();

  constructor(private readonly book: Book) {
    for (const bill of billsOf(book, 'to_issue')) {
      this.byCustomer.add(this.namesOf(bill), { bill, owed: bill });
      for (const owed of bill.sales) this.bySale.add([owed.sale, owed.order_reference], { bill, owed });
      for (const one of bill.recorded) this.byNumber.add([one.number], one);
    }
  }

  /** Gives what is wrong with the invoice, if anything. */
  take(typed: TypedInvoice): string | undefined {
    const named = typed.sale ? this.bySale.all(typed.sale) : this.byCustomer.all(typed.customer);
    const fitting = named.filter(({ bill }) => this.fits(bill, typed));
    const known = this.byNumber.all(typed.number).find(({ month }) => month === (typed.month || month));
    if (known) return this.takeAgain(typed, known, fitting);
    const open = fitting.filter((target) => this.left(target) > 0n);
    if (open.length === 1) return this.takeFresh(typed, open[0]);
    if (open.length)
      return t(
        '对应多笔待开票记录，请补充所属月份、购买方编号或币种。',
        'It fits several sums. Add the month, the customer’s id or the currency.',
      );
    return typed.isCredit
      ? t('该期间没有需为此开具红字发票的退款。', 'No refund in this period asks for this credit note.')
      : t(
          '该客户或业务在此期间没有待开票金额。',
          'You have nothing to invoice for this customer or sale in this period.',
        );
  }

  private namesOf({ customer }: Bill): string[] {
    return [customer, ...Object.values(this.book.names[customer] ?? {})].map(upperCell);
  }

  private fits(bill: Bill, typed: TypedInvoice): boolean {
    return (
      isCreditNote(bill) === typed.isCredit &&
      ['', ...this.namesOf(bill)].includes(typed.customer) &&
      (['issuer', 'month', 'currency'] as const).every((field) => ['', bill[field]].includes(typed[field]))
    );
  }

  /** A sale's invoice also counts towards its customer's month. */
  private left({ bill, owed }: Target): bigint {
    const [all, own] = [bill, owed].map((row) => BigInt(row.missing) - (this.used.get(row) ?? 0n));
    return all < own ? all : own;
  }

  private takeAgain(typed: TypedInvoice, known: Recorded, fitting: Target[]): string | undefined {
    const total = typed.total ? parseMoney(typed.total, known.currency)?.amount : known.total;
    if (!total) return badTotal();
    const { sales = [] } = known;
    const covers = ({ bill, owed }: Target) =>
      bill.recorded.includes(known) && (!owed.sale || sales.includes(owed.sale));
    const isSame = typed.sale && sales.length > 1 ? BigInt(total) <= BigInt(known.total) : total === known.total;
    if (isSame && fitting.some(covers)) return void this.known.add(known);
    return t(
      '该号码已按其他内容登记；如需更正，请先撤销登记。',
      'This number is recorded otherwise. Void it first to correct it.',
    );
  }

  private takeFresh(typed: TypedInvoice, target: Target): string | undefined {
    const [{ bill, owed }, left] = [target, this.left(target)];
    const total = typed.total ? BigInt(parseMoney(typed.total, bill.currency)?.amount ?? 0) : left;
    if (!total) return badTotal();
    if (total > left)
      return t(
        `待开票金额仅为 ${money(left, bill.currency)}；如金额无误，请单独登记。`,
        `Only ${money(left, bill.currency)} is left to invoice. If the total is right, record it singly.`,
      );
    for (const row of new Set([bill, owed])) this.used.set(row, (this.used.get(row) ?? 0n) + total);
    return this.add(invoiceFor(owed, typed.number, String(total)));
  }

  /** One number may cover several sales or months of one customer. */
  private add(invoice: Invoice): string | undefined {
    const useOf = ({ customer, total, credit_note }: Invoice) => [customer, total.currency, credit_note].join();
    const [earlier, [sale]] = [this.fresh.all(invoice.number), invoice.sales];
    const same = earlier.find(({ month }) => month === invoice.month);
    const isFurtherSale = sale && same?.sales.length && !same.sales.includes(sale);
    if (earlier.some((one) => useOf(one) !== useOf(invoice)) || (same && !isFurtherSale))
      return t('号码与前面的行重复。', 'The number stands in an earlier row too.');
    if (!same) return void this.fresh.add([invoice.number], invoice);
    same.total.amount = String(BigInt(same.total.amount) + BigInt(invoice.total.amount));
    same.sales.push(sale);
    return undefined;
  }
}

/** What is recorded already counts as `known`, so the same file can be brought again. */
export function planInvoices(invoices: TypedInvoice[], book: Book) {
  const planner = new Planner(book);
  const faults = invoices.flatMap((typed) => {
    const fault = planner.take(typed);
    return fault ? [typed.place + fault] : [];
  });
  return { fresh: [...planner.fresh.values()].flat(), known: planner.known.size, faults };
}
