// Money, numbers and times for people. Amounts never pass through floating point.
import type { api } from '@sanquan/client';
import { exponents, mediaTypes } from 'virtual:vocabulary';
import { computed } from 'vue';
import { locale, t, visible } from './language';
import { setting } from './setting';
import { genesis } from './state';

type Whole = string | number | bigint;
export type Money = api.Money;

// ISO 4217 comes first: a lying node could otherwise move the decimal point of what the user signs.
function exponent(currency: string): number {
  const listed = genesis.value?.currencies.find(({ code }) => code === currency);
  return exponents.get(currency) ?? listed?.exponent ?? 0;
}

const grouped = (digits: string) => digits.replace(/\B(?=(\d{3})+$)/g, ',');
export const count = (number: Whole = 0) => grouped(String(number));
export const percent = (basisPoints: Whole = 0) => `${Number(basisPoints) / 100}%`;

export function money(value?: Partial<Money> | Whole | null, currency = 'CNY', places = exponent(currency)): string {
  if (value === undefined || value === null || value === '') return '–';
  if (typeof value === 'object') return money(value.amount || 0, value.currency);
  const sign = String(value).startsWith('-') ? '−' : '';
  const digits = String(value)
    .slice(sign.length)
    .padStart(places + 1, '0');
  const number = places ? `${grouped(digits.slice(0, -places))}.${digits.slice(-places)}` : grouped(digits);
  return sign + (currency === 'CNY' ? '¥' : `${currency}\u00a0`) + number;
}

const FRACTION_PLACES_MAX = 6;

export const callCount = (calls: Whole) =>
  t(`${count(calls)} 次调用`, `${count(calls)} call${Number(calls) === 1 ? '' : 's'}`);

/** The exact price of one call, which may be less than a fen. Where no decimal is exact, it is that of several. */
export function callPrice({ currency, amount }: Money, perCalls: number): { sum: string; per: string } {
  for (let more = 0; more <= FRACTION_PLACES_MAX; more++) {
    const [scaled, calls] = [BigInt(amount) * 10n ** BigInt(more), BigInt(perCalls || 1)];
    if (scaled % calls === 0n)
      return { sum: money(scaled / calls, currency, exponent(currency) + more), per: t('次', 'call') };
  }
  return { sum: money(amount, currency), per: t(` ${count(perCalls)} 次`, callCount(perCalls)) };
}

export function callPriceText(price: Money, perCalls: number): string {
  const { sum, per } = callPrice(price, perCalls);
  return t(`每${per} ${sum}`, `${sum} per ${per}`);
}

/** Reads "1,200.50". It refuses "12,50" and excess decimals instead of guessing. */
export function parseMoney(written: string, currency = 'CNY'): Money | undefined {
  const [, whole, fraction = ''] =
    /^(\d+|\d{1,3}(?:,\d{3})+)(?:\.(\d+))?$/.exec(written.normalize('NFKC').trim()) ?? [];
  const places = exponent(currency);
  if (!whole || fraction.length > places) return undefined;
  return { currency, amount: BigInt(whole.replaceAll(',', '') + fraction.padEnd(places, '0')).toString() };
}

export const clock = setting('clock', ['beijing', 'browser']);
const offsetMs = (ms: number) => (clock.value === 'beijing' ? 480 : -new Date(ms).getTimezoneOffset()) * 60_000;
const shifted = (ms: Whole) => new Date(Number(ms) + offsetMs(Number(ms)));

/** The reader's offset as the API takes it, such as +08:00. */
export const zone = computed(() => {
  const offset = offsetMs(Date.now());
  return (offset < 0 ? '-' : '+') + new Date(Math.abs(offset)).toISOString().slice(11, 16);
});

function moment(ms: Whole | undefined, show: (local: Date) => string): string {
  if (!ms || !Number(ms)) return '–';
  return Number(ms) > Date.UTC(9999, 0) ? t('无期限', 'no end') : show(shifted(ms));
}

const longDate = computed(() => new Intl.DateTimeFormat(locale(), { dateStyle: 'long', timeZone: 'UTC' }));
export const date = (ms?: Whole) => moment(ms, (local) => longDate.value.format(local));
export const dateTime = (ms?: Whole) => moment(ms, (local) => local.toISOString().slice(0, 19).replace('T', ' '));
export const isoDay = (ms: Whole) => dateTime(ms).slice(0, 10);

/** Empty for anything but a month such as 2026-12. */
export const monthName = (month = '') =>
  /^2\d{3}-(0[1-9]|1[0-2])$/.test(month)
    ? new Intl.DateTimeFormat(locale(), { year: 'numeric', month: 'long', timeZone: 'UTC' }).format(new Date(month))
    : '';

const UNITS = [
  [86_400_000, '天', 'day'],
  [3_600_000, '小时', 'hour'],
  [60_000, '分钟', 'minute'],
  [1000, '秒', 'second'],
] as const;

/** Exact to the second, because people sign terms. */
export function duration(ms: Whole = 0): string {
  let left = Number(ms);
  const parts = UNITS.flatMap(([size, chinese, english]) => {
    const number = Math.floor(left / size);
    left %= size;
    return number > 0 ? [t(`${number} ${chinese}`, `${number} ${english}${number === 1 ? '' : 's'}`)] : [];
  });
  return parts.join(' ') || t('0 秒', '0 seconds');
}

export function relative(ms: Whole, now = Date.now()): string {
  const ahead = Number(ms) - now;
  const [size, , unit] = UNITS.find(([size]) => Math.abs(ahead) >= 2 * size) ?? UNITS[3];
  return new Intl.RelativeTimeFormat(locale()).format(Math.trunc(ahead / size), unit);
}

export function sizeText(bytes = 0): string {
  const step = Math.min(Math.floor(Math.log10(bytes || 1) / 3), 4);
  return step ? `${(bytes / 1000 ** step).toFixed(1)} ${'kMGT'[step - 1]}B` : t(`${bytes} 字节`, `${bytes} bytes`);
}

/** A media type as people know it, such as CSV. */
export function formatName(mediaType = ''): string {
  if (mediaType === 'application/octet-stream') return t('其他格式', 'Other format');
  return mediaTypes.get(mediaType)?.[0].toUpperCase() ?? visible(mediaType);
}
