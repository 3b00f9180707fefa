// Frequencies and plans in words. Pages and the signing dialogue must describe them alike.
import type { wire } from '@sanquan/client';
import { duration } from './format';
import { t, visible } from './language';

/** The `history_ms` of a plan that includes every earlier edition. */
export const ALL_HISTORY = String(2n ** 64n - 1n);

export const WORKING_DAYS = 'working-days';

/** The frequencies that a form offers, as the ledger writes them. */
export const FREQUENCIES = new Map<string, [zh: string, en: string]>([
  ['R/PT1H', ['每小时', 'hourly']],
  ['R/P1D', ['每日', 'daily']],
  [WORKING_DAYS, ['每个工作日', 'every working day']],
  ['R/P1W', ['每周', 'weekly']],
  ['R/P1M', ['每月', 'monthly']],
  ['R/P3M', ['每季度', 'quarterly']],
  ['R/P1Y', ['每年', 'yearly']],
]);

const PERIOD_UNITS = new Map<string, [zh: string, en: string]>([
  ['TS', ['秒', 'second']],
  ['TM', ['分钟', 'minute']],
  ['TH', ['小时', 'hour']],
  ['D', ['天', 'day']],
  ['W', ['周', 'week']],
  ['M', ['个月', 'month']],
  ['Y', ['年', 'year']],
]);

/** "daily", or "every 5 minutes". */
export function frequencyText(period = ''): string {
  const usual = FREQUENCIES.get(period);
  if (usual) return t(...usual);
  const [, time, number, letter] = /^R\/P(T?)([\d.]+)([A-Z])$/.exec(period) ?? [];
  const [zh, en] = PERIOD_UNITS.get(time + letter) ?? [];
  if (!en) return period ? t('按登记的周期', 'as registered') : t('不定期', 'irregularly');
  return number === '1' ? t(`每${zh}`, `every ${en}`) : t(`每 ${number} ${zh}`, `every ${number} ${en}s`);
}

export const updatesText = (period?: string) => t(`${frequencyText(period)}更新`, `Updated ${frequencyText(period)}`);
export const editionText = (number: number | string) => t(`第 ${number} 版`, `edition ${number}`);

const USUAL_PLANS = new Map<string, [zh: string, en: string]>([
  ['trial', ['试用', 'Trial']],
  ['week', ['包周', 'Week']],
  ['month', ['包月', 'Month']],
  ['quarter', ['包季', 'Quarter']],
  ['year', ['包年', 'Year']],
]);

/** The seller's name for a plan. The usual ones are translated. */
export function planName(plan?: wire.Plan): string {
  const usual = USUAL_PLANS.get(plan?.name ?? '');
  return usual ? t(...usual) : visible(plan?.name ?? '') || t('标准', 'Standard');
}

/** The ledger's name for a plan that a person has named in either language. */
export const planKey = (written: string) =>
  [...USUAL_PLANS].find(([key, [zh]]) => [key, zh].includes(written.toLowerCase()))?.[0] ?? written;

/** Which editions a licence under the plan includes, without a full stop. */
export function includedText({ subscription, history_ms = '0' }: wire.Plan = {}): string {
  const own = subscription
    ? t('含最新一版及期限内的各版', 'Includes the newest edition and those that appear during the term')
    : t('含下单时的最新一版', 'Includes the edition that is newest at the order');
  if (String(history_ms) === ALL_HISTORY) return own + t('，以及全部历史版次', ', and all earlier ones');
  const past = duration(history_ms);
  return Number(history_ms) ? own + t(`，以及下单前 ${past}的各版`, `, and those of the ${past} before`) : own;
}

/** The day that a file's name gives, as in rain-2026-12-27.csv or rain_20261227.csv. */
export function dateInName(name: string): string | undefined {
  const [, year, , month, day] = /(?<!\d)((?:19|20)\d\d)([-_]?)(\d\d)\2(\d\d)(?!\d)/.exec(name) ?? [];
  const written = `${year}-${month}-${day}`;
  return new Date(written).toJSON()?.startsWith(written) ? written : undefined;
}
