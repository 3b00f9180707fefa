// Reads the dates that people type into cells, as client/import/sheets/date_column.cc does.
import type { Text } from '../../frame';
import { addressOf, plainCell, type Row } from './cells';
import { serialDate } from './number-format';

const MONTHS = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC'];
const [SERIAL_DAY_MIN, SERIAL_DAY_MAX] = [32_874, 73_050]; // 1990 to 2099
const DATE_CHARACTERS_MAX = 80;

const plainDate = (cell = '') =>
  plainCell(cell.slice(0, DATE_CHARACTERS_MAX))
    .toUpperCase()
    .replace(/[〇一二三四五六七八九零]/g, (digit) => String('〇一二三四五六七八九零'.indexOf(digit) % 10))
    .replace(/(\d?)十(\d?)/g, (_, tens: string, ones: string) => (tens || '1') + (ones || '0'));

function calendarDate(...parts: string[]): string | undefined {
  const written = parts
    .filter(Boolean)
    .map((part) => part.padStart(2, '0'))
    .join('-');
  return /^\d{4}(-|$)/.test(written) && new Date(written).toJSON()?.startsWith(written) ? written : undefined;
}

/** The date if its day comes first, and if its month does. They are the same unless it is like 01/03/2026. */
export function dateReadings(cell?: string): [dayFirst?: string, monthFirst?: string] {
  const text = plainDate(cell);
  const [first, second, third] = text.replace(/\d+:.*/, '').match(/\d+/g) ?? [];
  const month = MONTHS.findIndex((name) => text.includes(name)) + 1;
  const yearFirst =
    /^(\d{4})(\d\d)(\d\d)(?:T?\d{6}Z?| \d\d?:.*)?$/.exec(text) ??
    /^(\d{4})(?: ?[-/.年] ?(\d\d?)(?: ?[-/.月] ?(\d\d?))?)? ?[年月日]?(?:[ T]?\d\d?:.*)?$/.exec(text);
  let date = yearFirst ? calendarDate(...yearFirst.slice(1)) : undefined;
  if (/^1(\d{9}|\d{12})$/.test(text)) date = new Date(Number(text.slice(0, 10)) * 1000).toJSON().slice(0, 10);
  if (month && first && second && !third) {
    date = first.length === 4 ? calendarDate(first, String(month), second) : calendarDate(second, String(month), first);
  }
  if (date || !first || !third) return [date, date];
  return [calendarDate(third, second, first), calendarDate(third, first, second)];
}

/** A reader of the column's dates, which may also say why it refuses one. One date such as 15/04/2026 settles the order for all. */
export function dateColumn(rows: Row[], column: number): (row: Row) => string | Required<Text> | undefined {
  const witness = (order: number) =>
    rows.find(({ cells }) => {
      const readings = dateReadings(cells[column]);
      return readings[order] && !readings[1 - order];
    });
  const [dayFirst, monthFirst] = column < 0 ? [] : [witness(0), witness(1)];
  return ({ cells, countsFrom1904 }) => {
    const text = plainDate(cells[column]);
    const serial = Number(/^(\d{5})([.,]\d*)?$/.exec(text)?.[1]);
    if (serial >= SERIAL_DAY_MIN && serial <= SERIAL_DAY_MAX) return serialDate(serial, countsFrom1904);
    const [byDay, byMonth] = dateReadings(text);
    if (byDay === byMonth) return byDay;
    if (dayFirst && monthFirst) {
      const [one, other] = [addressOf(dayFirst, column), addressOf(monthFirst, column)];
      return {
        zh: `日期顺序不一致：单元格 ${one} 日在前，${other} 月在前。请写成 2026-12-01 的形式。`,
        en: `The day comes first in cell ${one}, but the month in ${other}. Write the dates like 2026-12-01.`,
      };
    }
    if (monthFirst) return byMonth;
    if (dayFirst || /^\d+\./.test(text)) return byDay; // The day comes first wherever dates have dots.
    return {
      zh: `无法区分“${text}”的日和月。请写成 2026-12-01 的形式。`,
      en: `Day or month may come first in “${text}”. Write it like 2026-12-01.`,
    };
  };
}
