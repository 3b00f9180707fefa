// Alerts as cases: what /v1/alert-cases answers, in words (docs/reference/cases.md).
import { get, percent, type Query, t } from '../../frame';
import { rowsOf, type Sheet } from '../records/tables';

export type Status = 'open' | 'handed-over' | 'closed';

export interface Case {
  id: string;
  time: string;
  rule: string;
  status: Status;
  sentence: string;
  sentence_zh: string;
  /** Several codes, for datasets in combination. */
  asset?: string;
  sector?: string;
  party?: string;
  parties: string[];
  holders?: string[];
  currency?: string;
  amount?: string;
  compared?: string;
  /** Only an alert on a custody account has it. */
  day?: string;
  count: string;
  rows: string[];
}

export const CASES_PATH = '/v1/alert-cases';
export const STATUSES = ['open', 'handed-over', 'closed'] as const;

/** With lang=zh, the answer has both languages. */
export const loadCases = (query: Query) => get<Sheet>(CASES_PATH, { ...query, deals: 'true', lang: 'zh' });
export const casesOf = (sheet?: Sheet) =>
  rowsOf<Partial<Case>>(sheet, 'cases').map((row) => ({ parties: [], rows: [], ...row }) as Case);
export const countsOf = (sheet?: Sheet) => rowsOf<{ rule: string; status: Status; alerts: string }>(sheet, 'counts');
export const rulesOf = (sheet?: Sheet) => [...new Set(countsOf(sheet).map(({ rule }) => rule))];

/** An empty rule or status stands for all. */
export const countOf = (sheet: Sheet | undefined, rule = '', status = '') =>
  countsOf(sheet)
    .filter((row) => (!rule || row.rule === rule) && (!status || row.status === status))
    .reduce((sum, row) => sum + Number(row.alerts), 0);

export const statusName = (status: Status) =>
  ({ open: t('待处理', 'Open'), 'handed-over': t('已移交', 'Handed over'), closed: t('已结案', 'Closed') })[status];
export const statusTone = (status: Status) => ({ open: 'warn', 'handed-over': '', closed: 'good' })[status];

export function ruleName(rule: string): string {
  const names: Record<string, string> = {
    opened: t('主动立案', 'Opened by a supervisor'),
    return: t('资产回流', 'Sold back'),
    'to-and-fro': t('对倒交易', 'Back and forth'),
    mutual: t('互为买卖', 'Mutual sales'),
    circle: t('循环交易', 'Circle of sales'),
    'price-jump': t('价格突变', 'Price jump'),
    'price-outlier': t('价格偏离', 'Unusual price'),
    concentration: t('交易过度集中', 'Concentration'),
    dormant: t('沉寂后频繁交易', 'Sudden activity'),
    related: t('关联交易', 'Related parties'),
    combination: t('信息汇聚', 'Datasets in combination'),
    shortfall: t('存管资金缺口', 'Shortfall in custody'),
    'missing-day': t('未按日对账', 'Day not reconciled'),
    refunded: t('成交后全额退款', 'Refunded in full'),
    'deep-discount': t('远低于挂牌价', 'Far below the listed price'),
    swap: t('互换订阅', 'Swapped subscriptions'),
    'related-trials': t('关联方重复试用', 'Trials by related companies'),
    'trial-relay': t('接力试用', 'Trials in turn'),
    'stuck-series': t('数据未实际更新', 'Stuck series'),
    'underpaid-owner': t('所有权人分成不足', 'Underpaid owner'),
  };
  return names[rule] ?? t('其他预警', 'Other alert');
}

export function caseSentence({ rule, count, sentence, sentence_zh }: Case): string {
  return rule === 'related'
    ? t(`交易双方存在 ${percent(count)} 的持股关联。`, `A stake of ${percent(count)} links the two parties.`)
    : t(sentence_zh, sentence);
}

/** What the alert's amount and the amount that it is compared with stand for. */
export function amountNames(rule: string): [string, string] {
  const price = t('本次成交价', 'This price');
  const names: Record<string, [string, string]> = {
    'price-jump': [price, t('上次成交价', 'The price before')],
    'price-outlier': [price, t('行业中位价', 'The sector’s median')],
    concentration: [t('该主体成交额', 'This party’s trades'), t('行业成交总额', 'All of the sector’s')],
    related: [price, ''],
    refunded: [t('退款合计', 'Refunded'), t('同期订单金额', 'Ordered in the period')],
    'deep-discount': [price, t('挂牌价', 'The listed price')],
    'underpaid-owner': [t('所有权人分成', 'The owners’ part'), t('按另一份授权应得', 'Under their other grant')],
    shortfall: [t('缺口金额', 'Shortfall'), t('存管账户余额', 'The account’s balance')],
  };
  return names[rule] ?? [price, t('首笔成交价', 'The first price')];
}
