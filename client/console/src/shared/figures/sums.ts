// The sums of the node's deals (docs/reference/deals.md). The console shows them, and adds nothing up.
import { count, get, money, Problem, type Query, t, zone } from '../../frame';
import { rowsOf, type Sheet } from '../records/tables';
import type { Step } from './figures';

export type Figure = 'received' | 'expected' | 'disputed' | 'paid' | 'held' | 'net' | 'returned';
type Subject = 'currency' | 'asset' | 'source' | 'payee' | 'role' | 'period' | 'side';
export type SumRow = Partial<Record<Figure | Subject | 'deals', string>> & { hidden?: string[] };

export const hiddenText = () => t('不可见', 'hidden');

export const loadSums = (query: Query): Promise<Sheet> =>
  get<Sheet>('/v1/deals', { ...query, table: 'sums', zone: zone.value }).catch((error: unknown) => {
    if (!(error instanceof Problem) || error.code !== 'BAD_REQUEST') throw error;
    throw new Error(
      t('该节点版本较旧，无法提供合计，请查看对账单。', 'This node is too old to give totals. See your statement.'),
    );
  });

/** Leaves out the free deals, which have no currency. */
export const paidRows = (sums: Sheet | undefined, table: string) =>
  rowsOf<SumRow>(sums, table).filter((row) => row.currency);

/** There may be deals that the reader does not see. */
export const isPartial = (sums: Sheet) => sums.tables.some(({ name }) => name === 'scope');

/** The rows are those of one subject in its currencies. */
export const figureText = (rows: SumRow[], figure: Figure) =>
  rows.map((row) => (row.hidden?.includes(figure) ? hiddenText() : money(row[figure], row.currency))).join(' + ') ||
  money(0);

export const dealsText = (rows: SumRow[]) =>
  rows.map((row) => (row.hidden?.includes('deals') ? hiddenText() : count(row.deals))).join(' + ') || '0';

/** An owner also earns from the products of its asset, and an operator only from the asset's own sales. */
export function incomeFrom(sums: Sheet | undefined, code: string): SumRow[] {
  const owned = paidRows(sums, 'sources').filter(({ source }) => source === code);
  return owned.length ? owned : paidRows(sums, 'assets').filter(({ asset }) => asset === code);
}

export const incomeSteps = (sums: Sheet, unit: 'day' | 'month', currency?: string): Step[] =>
  paidRows(sums, `${unit}s`)
    .filter((row) => row.currency === currency)
    .map(({ period = '', received = '0' }) => {
      // Noon stays on its day when summer time changes the reader's offset.
      const start = String(Date.parse(`${`${period}-01`.slice(0, 10)}T12:00${zone.value}`));
      return { start, end: start, unit, currency, value: received, trades: Number(received) ? '1' : '0' };
    });
