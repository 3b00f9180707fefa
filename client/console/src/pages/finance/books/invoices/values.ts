// Reads the numbers and months that people type, as client/books/invoice_values.cc does.
import { t } from '../../../../frame';
import { plainCell } from '../../../../shared/sheets/cells';
import { dateReadings } from '../../../../shared/sheets/dates';

export const upperCell = (cell?: string) => plainCell(cell).toUpperCase();

/** Empty unless it is one number. More than twenty digits are two. */
export function invoiceNumber(typed: string): string {
  const number = upperCell(typed).replace(/^NO\.| /g, '');
  return /^(?=.*\d)(?!\d{21,}$)[\dA-Z-]{1,40}$/.test(number) ? number : '';
}

export const numberAdvice = () =>
  t(
    '请填写单张发票的号码，只含数字、字母和连字符。',
    'Give the number of one invoice, in digits, letters and hyphens.',
  );

export function invoiceMonth(typed: string): string | undefined {
  if (/^\d{4}\.1$/.test(typed)) return undefined; // A spreadsheet makes that of October too.
  const day = typed.replace(/^\d{6}$/, '$&01').replace(/^([a-z]+)[- ](?:20)?(\d\d)$/i, '1 $1 20$2');
  const months = new Set(dateReadings(day).flatMap((reading) => /^\d{4}-\d\d/.exec(reading ?? '') ?? []));
  return months.size === 1 ? [...months][0] : undefined;
}
