// Tells money from dates, codes and counts in the columns that no field reads, as in client/books/unread_money.cc.
import { invoiceHeadings } from 'virtual:vocabulary';
import { plainCell } from '../../../../shared/sheets/cells';

function mentions(text: string | undefined, word: string): boolean {
  const plain = plainCell(text).toLowerCase();
  return (/^[a-z]+$/.test(word) ? plain.split(/[^a-z]+/) : plain).includes(word);
}

export const headingHas = (heading: string | undefined, kind: string) =>
  (invoiceHeadings.get(kind) ?? []).some((word) => mentions(heading, word));

/** Whether the whole cell is one of those words. */
export const cellSays = (cell: string, kind: string) =>
  (invoiceHeadings.get(kind) ?? []).includes(
    plainCell(cell)
      .toLowerCase()
      .replace(/[ _()-]/g, ''),
  );

/** The code of the currency that a heading or a cell names; empty if it names none. */
export function currencyNamed(text: string | undefined): string {
  const entry = invoiceHeadings.get('currency-words')?.find((one) => mentions(text, one.split('=')[0]));
  return entry?.slice(-3).toUpperCase() ?? '';
}

/** Equal sums get equal texts. */
function bareSum(cell: string): string {
  const sum = cell.replace(/[¥￥元, -]|CNY|RMB/gi, '');
  return sum.includes('.') ? sum.replace(/\.?0*$/, '') : sum;
}

/** The fen of 贰佰壹拾贰元伍角. Other characters are passed over. */
function fenInCapitals(text: string): number {
  let [fen, digit] = [0, 0];
  for (const one of text) {
    const indexIn = (list: string) => list.split(' ').findIndex((spellings) => spellings.includes(one));
    digit =
      indexIn('壹一 贰貳二两 叁參三 肆四 伍五 陆陸六 柒七 捌八 玖九') + 1 || digit || Number('拾十'.includes(one));
    const place = indexIn('分 角 元圆圓 拾十 佰百 仟千');
    if (place >= 0) [fen, digit] = [fen + digit * 10 ** place, 0];
    if ('万萬'.includes(one)) [fen, digit] = [(fen + digit * 100) * 10_000, 0];
  }
  return fen;
}

const isYearOrMonth = (digits: string) => /^(20\d\d(\d\d)?(\.(?!00$).*)?|\d|1[012])$/.test(digits);

function isCodeOrDate(digits: string, cell: string): boolean {
  return /[.,]/.test(digits) ? /^\d+\.\d+\.\d+$/.test(digits) : /^0|.{8}/.test(digits) || /.-\d|\d[年月]/.test(cell);
}

function hasDoubtfulNumber(heading: string | undefined, text: string, hasAmount: boolean): boolean {
  const says = (kind: string) => headingHas(heading, kind);
  const cell = text.replaceAll(' ', '');
  const numbers: string[] = cell.match(/\d[\d.,']*%?/g) ?? [];
  const isLone = numbers.length === 1 && !isCodeOrDate(numbers[0], cell);
  if (says('money-words') || (hasAmount && isLone && says('rate-words'))) return true;
  if (says('measure-words') || cell.endsWith('%')) return false;
  if (isLone && says('calendar-words') && isYearOrMonth(numbers[0])) return false;
  if (/[¥￥]\d|\d[元万]/.test(cell) || numbers.some((one) => /^[^.]+\.\d\d$/.test(one) && !isYearOrMonth(one)))
    return true;
  const isProse = says('text-words') && /\p{L}/u.test(cell);
  return !says('count-words') && (currencyNamed(text) !== '' || (isLone && !isProse));
}

/** Whether the total may be other than the row's `amount`, which may be empty. A number is money unless something explains it. */
export function castsDoubt(heading: string | undefined, cell: string, amount: string): boolean {
  if (/[1-9]/.test(cell)) return bareSum(cell) !== bareSum(amount) && hasDoubtfulNumber(heading, cell, amount !== '');
  // 陆元 and 三元 may be names.
  const isSum = (headingHas(heading, 'text-words') ? /[元圆圓]整|[拾佰仟]/ : /[元圆圓角拾佰仟]/).test(cell);
  const fen = isSum ? fenInCapitals(cell) : 0;
  return fen !== 0 && String(fen / 100) !== bareSum(amount);
}
