// Matches a file's invoices with what the node says is owed, as client/books/invoice_plan.cc does.
import type { Book } from '@sanquan/client';
import { money, parseMoney, t } from '../../../../frame';
import { invoiceFor, isCreditNote, REVERSES, type Heading, type Invoice } from './bills';
import { Index, type TypedInvoice } from './lines';
import { InvoiceRows, leftOf, sumOf, type Part, type Target } from './rows';

type Fault = string | undefined;

const badTotal = () => t('价税合计请写作 1,250.00。', 'Write the total as 1,250.00.');
const totalOf = ({ total }: TypedInvoice, { currency }: Heading, usual = 0n) =>
  total ? BigInt(parseMoney(total, currency)?.amount ?? 0) : usual;
const least = (one: bigint, other: bigint) => (one < other ? one : other);
const isCancelled = ({ state }: TypedInvoice) => state === 'void' || state === 'reversed';
/** Void, red and reversed invoices go first, to make room for the blue ones that replace them. */
const turnOf = ({ state, isCredit }: TypedInvoice) =>
  [state === 'void', isCredit, state === 'reversed', true].indexOf(true);

function whyUnmatched({ isCredit }: TypedInvoice, open: Target[]): string {
  if (open.some(({ isPrepaid }) => !isPrepaid))
    return t(
      '对应多笔待开票记录，请补充所属月份、购买方编号或币种。',
      'It fits several sums. Add the month, the customer’s id or the currency.',
    );
  if (open.length)
    return t(
      '尚无已结算的款项。如为预付款开票，请填写其全额或订单编号。',
      'Nothing is paid out yet. To invoice a prepaid order, give its whole price or its id.',
    );
  return isCredit
    ? t(
        '该期间没有需为此开具红字发票的退款。如仅为冲销原发票，请在“原发票号码”列中注明。',
        'No refund in this period asks for this credit note. If it only takes an invoice back, name that in a column “Reverses”.',
      )
    : t(
        '该客户或业务在此期间没有待开票金额。',
        'You have nothing to invoice for this customer or sale in this period.',
      );
}

class Planner {
  readonly fresh = new Index<Invoice>();
  readonly known = new Set<Part>();
  readonly toVoid = new Set<string>();
  readonly cancelled = new Set<string>();
  readonly warnings: string[] = [];
  private readonly listed = new Index<TypedInvoice>();
  private readonly invoicedAnew = new Set<string>();
  /** The numbers whose red invoice is recorded, now or before. */
  private readonly corrected = new Set<string>();
  /** Red invoices, by the number of the new blue one that they lower. */
  private readonly lowering = new Index<TypedInvoice>();
  private readonly begunBy = new Map<Invoice, TypedInvoice>();

  constructor(
    private readonly rows: InvoiceRows,
    invoices: TypedInvoice[],
  ) {
    for (const one of invoices) {
      this.listed.add([one.number], one);
      if (!one.isCredit && !isCancelled(one) && !rows.byNumber.has(one.number)) this.invoicedAnew.add(one.customer);
    }
  }

  take(typed: TypedInvoice): Fault {
    const { number, state, isCredit, reverses } = typed;
    if (state === 'void' || (state === 'reversed' && !isCredit && !this.corrected.has(number)))
      return void this.takeCancelled(typed);
    if (typed.doubt) return typed.doubt;
    const known = this.rows.byNumber.all(number).filter(({ month }) => reverses || month === (typed.month || month));
    if (!known.length) return isCredit ? this.takeRed(typed) : this.takeFresh(typed);
    this.corrected.add(reverses);
    return this.takeAgain(typed, known);
  }

  /** An invoice stays if a recorded red one or a refund accounts for its reversal. */
  private takeCancelled({ number, customer, state }: TypedInvoice): void {
    const known = this.rows.byNumber.all(number);
    if (!known.length || !this.rows.isFor(known[0], customer) || !this.listed.all(number).every(isCancelled))
      this.cancelled.add(number);
    else if (state === 'reversed' && sumOf(this.rows.refunded.all(number)) >= leftOf(known))
      for (const part of known) this.known.add(part);
    else {
      this.toVoid.add(number);
      for (const part of known) this.rows.reopen(part, part.left);
    }
  }

  private takeAgain(typed: TypedInvoice, known: Part[]): Fault {
    const items = this.rows.bySale.all(typed.sale);
    const parts = known.filter(
      ({ sales }) => !typed.sale || typed.reverses || items.some((item) => sales.includes(item.sales[0])),
    );
    const whole = sumOf(parts.map((part) => BigInt(part.total)));
    const total = totalOf(typed, known[0], whole);
    if (typed.total && !total) return badTotal();
    const isSame = parts.length && (typed.sale && parts[0].sales.length > 1 ? total <= whole : total === whole);
    if (isSame && this.rows.fits(known[0], { ...typed, month: '' }))
      return void parts.forEach((part) => this.known.add(part));
    return t(
      '该号码已按其他内容登记；如需更正，请先撤销登记。',
      'This number is recorded otherwise. Void it first to correct it.',
    );
  }

  /** A red invoice that names no other reverses the only one with its total, if the list replaces that. */
  private numberReversedBy(red: TypedInvoice): string {
    if (red.reverses || !red.total || !this.invoicedAnew.has(red.customer)) return red.reverses;
    const blues = this.rows.invoicesByCustomer
      .all(red.customer)
      .filter((one) => !isCreditNote(one) && one.left === totalOf(red, one));
    return blues.length === 1 ? blues[0].number : '';
  }

  /** A red invoice is a refund's if one asks for it. Otherwise no money has moved, and it only lowers its blue invoice. */
  private takeRed(red: TypedInvoice): Fault {
    const [refunds, blue] = [this.rows.owed(red), this.numberReversedBy(red)];
    if (!blue || (refunds.length && red.total && totalOf(red, refunds[0]) <= leftOf(refunds))) {
      this.corrected.add(red.reverses);
      return this.takeFresh(red);
    }
    if (this.rows.byNumber.has(blue)) return this.reverse(red, this.rows.byNumber.all(blue));
    if (!this.listed.all(blue).every(isCancelled)) return void this.lowering.add([blue], red);
    if (this.listed.has(blue) || this.rows.voided.has(blue)) return void this.cancelled.add(red.number);
    return t(
      `被红冲的发票 ${blue} 未在该期间登记。请选择更长的期间，或删除该行。`,
      `It reverses ${blue}, which is not recorded in this period. Choose a longer one, or remove the row.`,
    );
  }

  private reverse(red: TypedInvoice, blue: Part[]): Fault {
    const [{ number }] = blue;
    let rest = totalOf(red, blue[0], leftOf(blue));
    this.corrected.add(number);
    if (!rest || rest > leftOf(blue) || !this.rows.fits(blue[0], { ...red, month: '', isCredit: false }))
      return t(
        `与发票 ${number} 的购买方或未红冲金额不符。`,
        `It does not fit the customer of ${number}, or what is left of it.`,
      );
    for (const part of blue) {
      const taken = least(rest, part.left);
      const fault = taken > 0n && this.add(red, { ...part, sales: [REVERSES + number] }, taken);
      if (fault) return fault;
      this.rows.reopen(part, taken);
      rest -= taken;
    }
    return undefined;
  }

  private takeFresh(typed: TypedInvoice): Fault {
    const [open, reds] = [this.rows.owed(typed), this.lowering.all(typed.number).splice(0)];
    if (!open.length) return whyUnmatched(typed, open);
    const lowered = reds.map((red) => totalOf(red, open[0]));
    const total = totalOf(typed, open[0], this.roomIn(open[0])) - sumOf(lowered);
    if (total <= 0n || lowered.includes(0n)) return typed.total ? badTotal() : whyUnmatched(typed, []);
    // Invoicing in advance changes how the whole order is booked, so it is never guessed.
    const usual = open.filter(({ isPrepaid }) => !isPrepaid || (typed.sale && open.length === 1));
    const exact = typed.total ? this.rows.addingUpTo(open, total) : undefined;
    if (!exact && usual.length !== 1) return whyUnmatched(typed, open);
    const rows = exact ?? usual;
    this.compareRates(typed, rows);
    return [
      ...rows.map((row) => this.useUp(typed, row, exact ? row.left : total)),
      ...reds.flatMap((red, at) => [
        this.add(typed, rows[0], lowered[at]),
        this.add(red, { ...rows[0], sales: [REVERSES + typed.number] }, lowered[at]),
      ]),
    ].find(Boolean);
  }

  private compareRates({ number, rates }: TypedInvoice, rows: Target[]): void {
    const booked = rows.flatMap(({ vat_rate }) => vat_rate?.split(' ') ?? []);
    const other = booked.length && rates.find((rate) => !booked.includes(rate));
    if (!other) return;
    const all = booked.join(' ');
    this.warnings.push(
      t(
        `请核对 ${number}：发票税率为 ${other}，账目中为 ${all}。`.replaceAll('exempt', '免税'),
        `Check ${number}: its VAT is ${other}, but the books have ${all}.`,
      ),
    );
  }

  private roomIn = ({ left, sum }: Target) => least(left, sum?.left ?? left);

  private useUp(typed: TypedInvoice, row: Target, total: bigint): Fault {
    if (total > this.roomIn(row)) {
      const left = money(this.roomIn(row), row.currency);
      return t(
        `待开票金额仅为 ${left}；如金额无误，请单独登记。`,
        `Only ${left} is left to invoice. If the total is right, record it singly.`,
      );
    }
    row.left -= total;
    if (row.sum) row.sum.left -= total;
    return this.add(typed, row, total);
  }

  /** One number may cover several sales or months of one customer. */
  private add(typed: TypedInvoice, row: Target, amount: bigint): Fault {
    const invoice = {
      ...invoiceFor(row, typed.number, String(amount)),
      credit_note: typed.isCredit,
      sales: [...row.sales],
    };
    const useOf = ({ customer, total, credit_note }: Invoice) => [customer, total.currency, credit_note].join();
    const earlier = this.fresh.all(invoice.number);
    const same = earlier.find(({ month }) => month === invoice.month);
    const isFurtherSale = typed.sale && same?.sales.length && !same.sales.includes(row.sales[0]);
    if (
      earlier.some((one) => useOf(one) !== useOf(invoice)) ||
      (same && this.begunBy.get(same) !== typed && !isFurtherSale)
    )
      return t('号码与前面的行重复。', 'The number stands in an earlier row too.');
    this.begunBy.set(invoice, typed);
    if (!same) return void this.fresh.add([invoice.number], invoice);
    same.total.amount = String(BigInt(same.total.amount) + amount);
    same.sales = [...new Set([...same.sales, ...row.sales])];
    return undefined;
  }
}

/** What is recorded already counts as `known`, so the same file can be brought again. */
export function planInvoices(invoices: TypedInvoice[], book: Book, me: string) {
  const rows = new InvoiceRows(book, me);
  const isOutside = ({ state, issuer, number, sale, customer }: TypedInvoice) =>
    state !== 'void' &&
    !issuer &&
    customer &&
    !rows.byNumber.has(number) &&
    !rows.bySale.has(sale) &&
    !rows.byCustomer.has(customer);
  // A list in which no customer is known is more likely the wrong list, and is refused row by row.
  const outside = new Set(invoices.every(isOutside) ? [] : invoices.filter(isOutside));
  const inside = invoices.filter((one) => !outside.has(one)).sort((a, b) => turnOf(a) - turnOf(b));
  const planner = new Planner(rows, inside);
  // An invoice for exactly one sum goes before other blue ones, so that none takes a part of that sum.
  const goesFirst = (one: TypedInvoice) =>
    one.isCredit || isCancelled(one) || rows.owed(one).some((row) => !row.isPrepaid && row.left === totalOf(one, row));
  const taken = new Map<TypedInvoice, Fault>();
  for (const one of inside) if (goesFirst(one)) taken.set(one, planner.take(one));
  for (const one of inside) if (!taken.has(one)) taken.set(one, planner.take(one));
  const faults = [...taken].flatMap(([{ place }, fault]) => (fault ? [place + fault] : []));
  const { fresh, known, toVoid, cancelled, warnings } = planner;
  return {
    fresh: [...fresh.values()].flat(),
    known: known.size,
    toVoid: [...toVoid],
    cancelled: cancelled.size,
    outsiders: [...outside].map(({ customer }) => customer),
    warnings,
    faults,
  };
}
