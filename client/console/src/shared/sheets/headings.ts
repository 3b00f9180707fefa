// Takes headings apart and judges the values below them, as heading_parts.cc and column_values.cc in client/import/sheets do.
import { accessLevels, headingParts, mediaTypes, officeWords, periods, simplified } from 'virtual:vocabulary';
import { bytesOf, plainCell, widthOf, type Row } from './cells';
import { dateReadings } from './dates';

const [HEADING_BYTES_MAX, OFFICE_BYTES_MAX, SAMPLED_CHARACTERS_MAX, SAMPLED_ROWS_MAX] = [120, 90, 300, 200];
const VAGUE_PARTS = ['name', 'code', 'kind', 'date', 'publish', 'update', 'status'];
export const [AGAINST, POSSIBLE, EVIDENT] = [0, 1, 2];

export interface Parts {
  /** Without fillers, sorted, between plus signs. */
  known: string;
  namesData: boolean;
  hasUnknown: boolean;
  endsUnknown: boolean;
}

export const simplifiedCell = (cell = '') =>
  [...plainCell(cell).toLowerCase()].map((one) => simplified.get(one) ?? one).join('');
export const headingWords = (heading: string) => simplifiedCell(heading.replace(/([a-z])([A-Z])/g, '$1 $2'));

// Chinese has no blanks, so the longest known word is taken.
const CHINESE_WORDS = [...headingParts.keys()].filter((word) => /^[^a-z]/.test(word));
const WORD = new RegExp(
  `[a-z]+|${CHINESE_WORDS.sort((a, b) => b.length - a.length).join('|')}|[^- _*:.#/()[\\]?]`,
  'gu',
);

export function partsOf(heading: string): Parts {
  const words = headingWords(heading).match(WORD) ?? [];
  const parts = bytesOf(heading) > HEADING_BYTES_MAX ? [''] : words.map((word) => headingParts.get(word) ?? '');
  return {
    known: [...new Set(parts.filter((part) => !['', 'data', 'filler'].includes(part)))].sort().join('+'),
    namesData: parts.includes('data'),
    hasUnknown: parts.includes(''),
    endsUnknown: parts.at(-1) === '',
  };
}

/** What counts of a heading that several rows make: 开放类型 of 开放属性/开放类型, but all of 卖方/名称. */
export function ownHeading(joined: string): string {
  const slash = joined.lastIndexOf('/');
  const last = joined.slice(slash + 1);
  const { known } = partsOf(last);
  if (slash < 0 || !known || bytesOf(joined) > 3 * HEADING_BYTES_MAX) return joined;
  const group = ownHeading(joined.slice(0, slash));
  return VAGUE_PARTS.includes(known) && partsOf(group).known ? `${group} ${last}` : last;
}

/** A pattern of heading_patterns.tsv. */
export function patternOf(written: string) {
  const words = written.replace('?', '').split('+');
  const known = words
    .filter((word) => word !== '*' && word !== 'data')
    .sort()
    .join('+');
  const needsValues = words.includes('*');
  const fits = (parts: Parts) =>
    known
      ? parts.known === known && !parts.endsUnknown && (parts.namesData || !words.includes('data'))
      : needsValues || (!parts.known && parts.namesData && !parts.hasUnknown);
  return { fits, needsValues, isByValues: needsValues && !known, onlySuggests: written.startsWith('?') };
}

/** Spellings without a value, such as "none", could stand in any column. */
const wordsOf = (table: Map<string, string[]>) =>
  new Set(
    [...table].flatMap(([value, words]) => words.filter((word) => value || /^[^ -~]/.test(word)).map(simplifiedCell)),
  );
const [ACCESS_WORDS, PERIOD_WORDS, FORMAT_WORDS] = [accessLevels, periods, mediaTypes].map(wordsOf);

const isNumber = (value: string) => /^[\d.,\- ]*$/.test(value);
const isLink = (value: string) => /^(http|ftp|www\.)/.test(value);
const isDate = (value: string) => dateReadings(value).some((date) => date?.length === 10);
const isOffice = (value: string) =>
  bytesOf(value) <= OFFICE_BYTES_MAX &&
  officeWords.some((word) => value.split('(')[0].endsWith(word) || value.split(' ').includes(word));

/** For each kind, whether a value can hardly be anything else, and whether it can be of the kind at all. */
const KINDS: Record<string, (value: string) => [isEvident: boolean, isPossible: boolean]> = {
  access: (value) => [ACCESS_WORDS.has(value.replaceAll(' ', '-')), true],
  period: (value) => [
    [value.replaceAll(' ', '-'), value.replace(/更新.*/, '')].some((one) => PERIOD_WORDS.has(one)),
    true,
  ],
  format: (value) => [
    value === 'web page' || FORMAT_WORDS.has(value.replace(/^[["']+/, '').split(/[,;/| 、"'\]]/)[0]),
    true,
  ],
  link: (value) => [isLink(value), false],
  date: (value) => [isDate(value), /\d/.test(value)],
  office: (value) => [isOffice(value), !isNumber(value) && !isLink(value)],
  text: (value) => [false, !isNumber(value)],
};

export function fitOfValues(rows: Row[], column: number, kind: string): number {
  const sampled = rows.slice(0, SAMPLED_ROWS_MAX);
  const wide = sampled.filter((row) => widthOf(row) > 1);
  const values = (wide.length ? wide : sampled).map(({ cells }) =>
    simplifiedCell(cells[column]?.slice(0, SAMPLED_CHARACTERS_MAX)),
  );
  if (kind === 'key') return 4 * new Set(values.filter(Boolean)).size < 3 * values.length ? AGAINST : POSSIBLE;
  const fits = values
    .filter((value) => !['', '-', '无'].includes(value))
    .map((value) => KINDS[kind]?.(value) ?? [false, true]);
  if (2 * fits.filter((fit) => !fit.includes(true)).length > fits.length) return AGAINST;
  return fits.length && 5 * fits.filter(([isEvident]) => isEvident).length >= 4 * fits.length ? EVIDENT : POSSIBLE;
}
