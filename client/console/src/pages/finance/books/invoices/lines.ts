// Makes invoices of a list's rows, as client/books/invoice_lines.cc does.
import { t } from '../../../../frame';
import { addSums } from './total';

/** An empty text was not given. A `doubt` refuses the invoice, unless it is left out anyway. */
export type TypedInvoice = Record<
  'number' | 'customer' | 'issuer' | 'month' | 'sale' | 'total' | 'currency' | 'reverses' | 'place',
  string
> & {
  isCredit: boolean;
  isNegative: boolean;
  state: 'valid' | 'partly' | 'reversed' | 'void';
  rates: string[];
  doubt?: string;
};

export class Index<Value> extends Map<string, Value[]> {
  add(keys: (string | undefined)[], value: Value): void {
    for (const key of new Set(keys)) if (key) this.set(key, this.all(key)).all(key).push(value);
  }
  all = (key: string) => this.get(key) ?? [];
}

/** Some programs repeat an invoice's total on each line, so equal totals are in doubt unless `addsEqualLines`. */
export function joinLines(rows: TypedInvoice[], addsEqualLines: boolean): TypedInvoice[] {
  const invoices = new Index<TypedInvoice>();
  for (const row of rows)
    invoices.add([[row.number, row.customer, row.month, row.sale, row.currency, row.state].join('\n')], row);
  return [...invoices.values()].flatMap((lines) => {
    const sum = lines.length > 1 && addSums(lines.map(({ isNegative, total }) => (isNegative ? '-' : '') + total));
    if (!sum) return lines;
    // A discount is a line with the other sign.
    const main = lines.find(({ isNegative }) => isNegative === sum.startsWith('-')) ?? lines[0];
    if (addsEqualLines || lines.some(({ total }) => total !== main.total))
      return { ...main, total: sum.replace('-', ''), rates: lines.flatMap(({ rates }) => rates) };
    const doubt = t(
      '金额与同一发票前面的行相同。请只保留一行，并填写整张发票的价税合计。',
      'It repeats the total of an earlier row. Keep one row, with the whole invoice’s total.',
    );
    return { ...lines[1], doubt };
  });
}

/** Completes `reverses` and `state` from each other. */
export function linkRedInvoices(invoices: TypedInvoice[]): void {
  const reds = invoices.filter(({ isCredit, state }) => isCredit && state !== 'void');
  const named = new Map(reds.map((red) => [red.reverses, red]));
  const cancels = (red: TypedInvoice, blue: TypedInvoice) =>
    red.customer === blue.customer && Number(addSums([blue.total, `-${red.total}`])) === 0;
  const unpaired = new Index<TypedInvoice>();
  for (const blue of invoices.filter(({ isCredit, state }) => !isCredit && state !== 'void')) {
    const red = named.get(blue.number);
    if (red && cancels(red, blue)) blue.state = 'reversed';
    if (!red && blue.state !== 'valid') unpaired.add([blue.customer], blue);
  }
  for (const red of reds.filter(({ reverses }) => !reverses)) {
    const blues = unpaired.all(red.customer);
    const at = blues.findIndex((blue) => cancels(red, blue));
    if (at >= 0) red.reverses = blues.splice(at, 1)[0].number;
  }
  for (const red of reds)
    if (unpaired.all(red.customer).length === 1) red.reverses ||= unpaired.all(red.customer)[0].number;
}
