// The figures of a period and of the one before, in one currency, because currencies are never added together.
import { count, get, lacksHistory, locale, money, type Query, t } from '../../frame';
import { type Sheet, rowsOf } from '../records/tables';
import { type Period, periodBefore, periodQuery } from './period';

export interface Turnover {
  currency?: string;
  trades: string;
  value: string;
  /** An older node sends neither of these two. */
  refunded?: string;
  net?: string;
  lowest?: string;
  median?: string;
  highest?: string;
  sector?: string;
  party?: string;
}

export interface Step extends Turnover {
  start: string;
  end: string;
  unit: 'second' | 'minute' | 'hour' | 'day' | 'week' | 'month' | 'year';
}

export interface Figures {
  /** Empty for the trades that were free. */
  currency: string;
  report: Sheet;
  steps: Step[];
  before?: { period: Period; report: Sheet };
}

export const REPORT_PATH = '/v1/reports/market-day';
/** What an address says in place of a currency for the free trades. */
export const FREE = 'free';

/** Asks for the net figures too. An older node refuses that, and gives only the gross. */
export const getNet = (path: string, query: Query): Promise<Sheet> =>
  get<Sheet>(path, { ...query, net: true }).catch((error: { code?: string }) =>
    error.code === 'BAD_REQUEST' ? get<Sheet>(path, query) : Promise.reject(error),
  );

/** It leads with the datasets that can be obtained, unless the node is too old to know them. */
export const loadTargets = (query: Query): Promise<Sheet> =>
  getNet('/v1/reports/targets', { ...query, obtainable: true }).catch((error: { code?: string }) =>
    error.code === 'BAD_REQUEST' ? getNet('/v1/reports/targets', query) : Promise.reject(error),
  );

export const hasNet = (report: Sheet) => rowsOf<Turnover>(report, 'totals').some((row) => row.net !== undefined);

/** All parts rest on one height. Unless a currency is wanted, it is the yuan, or else the first with trades. */
export async function loadFigures(period: Period, sector = '', wanted = ''): Promise<Figures> {
  const asked = { ...periodQuery(period), sector };
  const report = await getNet(REPORT_PATH, asked);
  const traded = rowsOf<Turnover>(report, 'totals').flatMap((row) => row.currency ?? []);
  const currency = wanted === FREE ? '' : wanted || (traded.includes('CNY') ? 'CNY' : (traded[0] ?? 'CNY'));
  const earlier = periodBefore(period);
  const [trend, before] = await Promise.all([
    traded.includes(currency)
      ? getNet('/v1/reports/market-trend', { ...asked, currency, at: report.height })
      : undefined,
    earlier &&
      getNet(REPORT_PATH, { ...periodQuery(earlier), sector, top: 0 }).then(
        (found) => ({ period: earlier, report: found }),
        // A node that joined from a snapshot may lack the earlier blocks.
        (error) => (lacksHistory(error) ? undefined : Promise.reject(error)),
      ),
  ]);
  return { currency, report, steps: rowsOf<Step>(trend, 'trend'), before };
}

export const turnoverIn = (report: Sheet | undefined, table: string, currency: string) =>
  rowsOf<Turnover>(report, table).filter((row) => (row.currency ?? '') === currency);

export function currencyName(code = ''): string {
  if (code === 'XTS') return t('测试币', 'Test money');
  if (!/^[A-Z]{3}$/.test(code)) return t('免费', 'Free');
  return new Intl.DisplayNames(locale(), { type: 'currency' }).of(code) ?? code;
}

/** Only for drawing: the figures that people read never pass through floating point. */
export const magnitude = (minor: string | undefined, currency: string) =>
  Number(money(minor ?? 0, currency).replace(/[^\d.]/g, ''));

export function changeText(now = '0', before = '0'): string {
  if (!Number(before)) return t('上期没有记录', 'None in the period before');
  const change = Number(now) / Number(before) - 1;
  if (!change) return t('与上期持平', 'As in the period before');
  const share = `${Math.abs(change) < 10 ? Math.abs(change * 100).toFixed(1) : count(Math.round(change * 100))}%`;
  return change > 0 ? t(`▲ 增长 ${share}`, `▲ Up ${share}`) : t(`▼ 下降 ${share}`, `▼ Down ${share}`);
}
