// The inspection on which a buyer ordered, by the rules of client/trade/buy/ordered_inspections.cc.
import type { api } from '@sanquan/client';
import { getAll } from '../../frame';
import type { Stated } from './differences';

// The signer chose the details, so whatever has the wrong shape reads as empty.
const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
const textOf = (value: unknown) => (typeof value === 'string' ? value : '');
const countOf = (value: unknown) => (typeof value === 'number' ? value : 0);

function parsed(text: string): Record<string, unknown> {
  try {
    return { ...JSON.parse(text) };
  } catch {
    return {};
  }
}

/** A node unpacks only the statements in force. This reads as much of any other as a comparison needs. */
function unpacked({ terms }: api.StatementEntry['statement']): Stated {
  const field = (wanted: string) => terms.values.map(({ name, value }) => (name === wanted ? value : '')).join('');
  const details = parsed(field('details'));
  const columns = listOf(details.columns)
    .map(listOf)
    .map(([name, type, empty, kinds, sheet]) => ({
      name: textOf(name),
      type: textOf(type),
      empty: countOf(empty),
      identifiers: listOf(kinds).reduce((sum: number, one) => sum + countOf(one), 0),
      sheet: textOf(sheet),
    }));
  const [version, bytes, repeated_rows] = [details.version, details.bytes, details.repeated_rows].map(countOf);
  return {
    omitted_columns: countOf(details.omitted_columns),
    result: { version, bytes, repeated_rows, rows: Number(field('rows')), columns, layout: Object(details.layout) },
  };
}

/** What was signed about the file when the order was placed. If nothing was, what is signed now. */
export async function loadOrderedInspection(
  asset: string,
  { file, seller, office }: api.FileInspections,
  placedMs: number,
): Promise<Stated | undefined> {
  if (office && Number(office.made_ms) <= placedMs) return office;
  if (!office && seller && Number(seller.made_ms) < placedMs) return seller;
  const query = { form: 'data-inspection', subject: `asset/${asset}` };
  const all = await getAll('/v1/statements', (page: api.StatementPage) => page.statements, query);
  const lasts = (endMs?: string) => !Number(endMs) || Number(endMs) >= placedMs;
  const stood = all
    .map(({ statement }) => statement)
    .filter((one) => one.key === file && Number(one.made_ms) < placedMs)
    .filter((one) => lasts(one.ended_ms) && lasts(one.terms.valid_until_ms))
    .sort((a, b) => Number(b.made_ms) - Number(a.made_ms));
  const found = stood.find(({ signer }) => signer === office?.signer) ?? stood.at(0);
  return found ? unpacked(found) : (seller ?? office);
}
