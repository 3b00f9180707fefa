// Joins a header of up to three rows, as client/import/sheets/header_rows.cc does.
import { plainCell, type Row } from './cells';

const HEADER_ROWS_MAX = 3;
const HEADING_CHARACTERS_MAX = 256;

/** The headings of two rows as one, if the lower row holds headings and the upper one is more than a title. */
function joined(top: string[], below: Row): string[] | undefined {
  const above = Array.from({ length: Math.max(top.length, below.cells.length) }, (_, i) => plainCell(top[i]));
  const lower = above
    .map((_, i) => plainCell(below.cells[i]))
    .map((under, i) => (below.copies?.includes(i) || under === above[i] ? '' : under));
  const upper = above.map((heading, i) => (heading === above[i - 1] && lower[i] ? '' : heading));
  const continuesGroup = (i: number) => !upper[i] && Boolean(lower[i]);
  const isMerged = Boolean(below.copies?.length);
  const isOdd = (under: string, i: number) =>
    /^[\d.,/: -]+$/.test(under) ||
    Math.max(under.length, upper[i].length) > HEADING_CHARACTERS_MAX ||
    (!isMerged && (upper[i] ? !continuesGroup(i + 1) && !under.startsWith('(') : !lower[i - 1]));
  if (lower.some((under, i) => under && isOdd(under, i))) return undefined;

  const alone = upper.filter((heading, i) => heading && !lower[i]).length;
  const groups = upper.filter((heading, i) => heading && lower[i]).length;
  const repeats = new Set(lower.filter(Boolean)).size < lower.filter(Boolean).length;
  if (groups === 0 || (alone < (isMerged ? 1 : 2) && !(groups > 1 && repeats))) return undefined;
  let group = '';
  return lower.map((under, i) => {
    if (!continuesGroup(i)) group = under ? `${upper[i]}/` : '';
    return under ? group + under : (top[i] ?? '');
  });
}

export function joinHeader(rows: Row[], top: number): { headings: string[]; height: number } {
  let [headings, height] = [rows[top].cells, 1];
  for (const below of rows.slice(top + 1, top + HEADER_ROWS_MAX)) {
    const both = joined(headings, below);
    if (!both) break;
    [headings, height] = [both, height + 1];
  }
  return { headings, height };
}
