// Finds the headings of a sheet and guesses which column holds which field.
import { headingPatterns, headings as importHeadings } from 'virtual:vocabulary';
import { t } from '../../frame';
import { plainCell, widthOf, type Row } from './cells';
import { joinHeader } from './header';
import { EVIDENT, fitOfValues, ownHeading, partsOf, patternOf, POSSIBLE } from './headings';

// Fields have the names and headings of `sanquan import catalogue`, so that it can update what this page registers.
const LABELS = {
  title: ['数据名称', 'Title'],
  title_en: ['英文名称', 'English title'],
  identifier: ['编号', 'Identifier'],
  publisher: ['发布单位', 'Publisher'],
  parent: ['上级单位', 'Parent organisation'],
  description: ['描述', 'Description'],
  licence: ['许可协议', 'Licence'],
  access: ['开放属性', 'Access'],
  sector: ['所属行业', 'Sector'],
  level: ['数据级别', 'Level'],
  source_class: ['来源类别', 'Kind of data'],
  keywords: ['关键词', 'Keywords'],
  theme: ['主题', 'Theme'],
  format: ['数据格式', 'Format'],
  download: ['下载地址', 'Download link'],
  page: ['网址', 'Website'],
  period: ['更新周期', 'Update frequency'],
  issued: ['发布日期', 'Issued'],
  modified: ['更新日期', 'Modified'],
  spatial: ['空间范围', 'Geographic coverage'],
};
const [CAPTION_ROWS_MAX, MATCHED_COLUMNS_MAX] = [100, 1000];

export type FieldName = keyof typeof LABELS;
/** The position of each field's column, or -1. */
export type Columns = Record<FieldName, number>;

export interface Table {
  headings: string[];
  rows: Row[];
}

export const FIELDS = Object.keys(LABELS) as FieldName[];
export const fieldLabel = (field: FieldName) => t(...(LABELS[field] as [string, string]));
/** Capitals, blanks and punctuation do not matter when words are compared. */
export const folded = (written = '') =>
  written
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

/** The columns whose headings are listed, and need no guess. */
export function listedColumns(headings: string[]): Columns {
  const [whole, bare] = [headings.map(folded), headings.map((heading) => folded(heading.split(/[([（]/)[0]))];
  const position = (field: FieldName) =>
    [...(importHeadings.get(field) ?? []), ...LABELS[field], field]
      .map(folded)
      .flatMap((name) => [whole.indexOf(name), bare.indexOf(name)])
      .find((index) => index >= 0) ?? -1;
  return Object.fromEntries(FIELDS.map((field) => [field, position(field)])) as Columns;
}

interface Guess {
  field: FieldName;
  column: number;
  /** The smaller one wins. */
  rank: number[];
}

const byRank = (one: Guess, other: Guess) => one.rank.map((value, i) => value - other.rank[i]).find(Boolean) ?? 0;

/** Only the guesses that the command line is sure of. */
function guessesFor(field: FieldName, heading: string, column: number, fit: () => number): Guess[] {
  const patterns = (headingPatterns.get(field)?.patterns ?? []).map(patternOf);
  return [...new Set([heading, heading.split(/[([/]/)[0]])]
    .map(partsOf)
    .flatMap((parts, ignoresNote) =>
      patterns.flatMap(({ fits, needsValues, isByValues, onlySuggests }, index) =>
        !onlySuggests && fits(parts) && (needsValues ? fit() === EVIDENT : !parts.hasUnknown && fit() >= POSSIBLE)
          ? [{ field, column, rank: [Number(isByValues), index, ignoresNote, column] }]
          : [],
      ),
    );
}

/** As client/import/sheets/column_match.cc does for an inventory. */
export function guessColumns(written: string[], rows: Row[] = []): Columns {
  const headings = written.slice(0, MATCHED_COLUMNS_MAX).map((heading) => ownHeading(plainCell(heading)));
  const columns = listedColumns(headings);
  const taken = new Set([...importHeadings.keys()].map((field) => columns[field as FieldName]));
  const guesses = FIELDS.flatMap((field) => {
    const fit = (column: number) => fitOfValues(rows, column, headingPatterns.get(field)?.kind ?? '');
    if (columns[field] >= 0 && fit(columns[field]) === EVIDENT) return [];
    // A listed heading may be vague, as 单位 is. It gives way only to a column whose values are evidently the field's.
    const mayWin = ({ column, rank: [isByValues] }: Guess) =>
      columns[field] < 0 ||
      (!isByValues && fit(column) === EVIDENT && !partsOf(headings[column]).known.includes('share'));
    return headings
      .flatMap((heading, column) =>
        heading.startsWith('#') ? [] : guessesFor(field, heading, column, () => fit(column)),
      )
      .filter(mayWin);
  });
  const guessed = new Set<FieldName>();
  for (const { field, column } of guesses.sort(byRank)) {
    if (taken.has(column) || guessed.has(field)) continue;
    columns[field] = column;
    taken.add(column);
    guessed.add(field);
  }
  return columns;
}

/** Skips a caption above the headings. */
export function tableOf(rows: Row[]): Table {
  const found = (headings: string[]) => Object.values(guessColumns(headings)).filter((index) => index >= 0).length;
  let best = { headings: [] as string[], end: 0, score: -1 };
  for (let top = 0; top < Math.min(rows.length, CAPTION_ROWS_MAX); ) {
    const { headings, height } = found(rows[top].cells)
      ? joinHeader(rows, top)
      : { headings: rows[top].cells, height: 1 };
    const score = 4 * found(headings) + Math.min(3, widthOf(rows[top]));
    top += height;
    if (score > best.score) best = { headings, end: top, score };
  }
  return { headings: best.headings, rows: rows.slice(best.end) };
}
