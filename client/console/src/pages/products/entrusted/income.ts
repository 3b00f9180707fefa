// The reader's parts of the deals that its datasets went into, from the node's table of deals.
import { getAll, money } from '../../../frame';
import { myId, type Tables } from '../../../shared/records/records';

interface Part {
  currency: string;
  payee?: string;
  source?: string;
  received?: string;
  held?: string;
}

export const loadParts = () =>
  getAll(
    '/v1/deals',
    ({ tables }: Tables<Part>) => tables[0].rows.filter(({ payee }) => payee === myId()),
    { table: 'parts', party: myId() },
    Infinity,
  );

export function incomeText(parts: Part[], sources: string[], column: 'received' | 'held'): string {
  const sums = new Map<string, bigint>();
  for (const { currency, source = '', [column]: amount = '' } of parts)
    if (sources.includes(source) && /^-?\d+$/.test(amount))
      sums.set(currency, (sums.get(currency) ?? 0n) + BigInt(amount));
  return [...sums].map(([currency, sum]) => money(sum, currency)).join(' + ') || money(0n, 'CNY');
}
