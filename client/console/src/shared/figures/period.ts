// Periods of whole days on the reader's clock, and the period before each.
import { isoDay, locale, monthName, type Query, t, zone } from '../../frame';

/** Days such as 2026-12-01, both included. An empty one leaves that end open. */
export interface Period {
  from: string;
  to: string;
}

const DAY_MS = 86_400_000;
const dayAt = (ms: number) => new Date(ms).toISOString().slice(0, 10);
const shift = (day: string, days: number) => dayAt(Date.parse(day) + days * DAY_MS);
const asDay = (day = '') => (/^\d{4}-\d\d-\d\d$/.test(day) && Date.parse(day) > 0 ? day : '');

export const ALL_TIME: Period = { from: '', to: '' };
export const today = () => isoDay(Date.now());
export const lastDays = (days: number): Period => ({ from: shift(today(), 1 - days), to: today() });

/** The calendar month of a day, or the one so many months later. */
export function monthOf(day: string, later = 0): Period {
  const [year, month] = day.split('-').map(Number);
  return { from: dayAt(Date.UTC(year, month - 1 + later, 1)), to: dayAt(Date.UTC(year, month + later, 0)) };
}

export const isSame = (a: Period, b: Period) => a.from === b.from && a.to === b.to;

/** Whole months are compared with as many months, and other periods with as many days. */
export function periodBefore({ from, to }: Period): Period | undefined {
  if (!from || !to) return undefined;
  const days = (Date.parse(to) - Date.parse(from)) / DAY_MS + 1;
  const areMonths = monthOf(from).from === from && monthOf(to).to === to;
  return {
    from: areMonths ? monthOf(from, -Math.round(days / 30.44)).from : shift(from, -days),
    to: shift(from, -1),
  };
}

export function periodText({ from, to }: Period): string {
  const format = new Intl.DateTimeFormat(locale(), { dateStyle: 'long', timeZone: 'UTC' });
  const [first, last] = [from, to].map((day) => day && format.format(new Date(day)));
  if (first && last)
    return first === last ? first : t(`${first}至${last}`, format.formatRange(new Date(from), new Date(to)));
  if (first) return t(`${first}以来`, `Since ${first}`);
  return last ? t(`截至${last}`, `Until ${last}`) : t('全部日期', 'All time');
}

/** Reads `from` and `to` of an address, or its `day`, which may be "all". */
export function periodIn(query: Record<string, string>, otherwise: Period): Period {
  const [from, to] = [asDay(query.from ?? query.day), asDay(query.to ?? query.day)];
  if (from && to && to < from) return { from: to, to: from };
  return from || to || query.day === 'all' ? { from, to } : otherwise;
}

/** The `month` of an address, or the present one. */
export const monthIn = ({ month }: Record<string, string>) => (monthName(month) ? month : today().slice(0, 7));

export const periodAddress = (period: Period): Query => ({ ...period, day: isSame(period, ALL_TIME) ? 'all' : '' });
export const periodQuery = (period: Period): Query => ({ ...period, zone: zone.value });
