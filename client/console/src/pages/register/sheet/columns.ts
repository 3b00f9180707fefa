// Finds the headings of a sheet and guesses which column holds which field.
import { headings as importHeadings } from 'virtual:vocabulary';
import { t } from '../../../frame';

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
const CAPTION_ROWS_MAX = 10;

export type FieldName = keyof typeof LABELS;
/** The position of each field's column, or -1. */
export type Columns = Record<FieldName, number>;

export interface Table {
  headings: string[];
  rows: { number: number; cells: string[] }[];
}

export const FIELDS = Object.keys(LABELS) as FieldName[];
export const fieldLabel = (field: FieldName) => t(...(LABELS[field] as [string, string]));
/** Capitals, blanks and punctuation do not matter when words are compared. */
export const folded = (written = '') =>
  written
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

export function guessColumns(headings: string[]): Columns {
  const [whole, bare] = [headings.map(folded), headings.map((heading) => folded(heading.split(/[([（]/)[0]))];
  const position = (field: FieldName) =>
    [...(importHeadings.get(field) ?? []), ...LABELS[field], field]
      .map(folded)
      .flatMap((name) => [whole.indexOf(name), bare.indexOf(name)])
      .find((index) => index >= 0) ?? -1;
  return Object.fromEntries(FIELDS.map((field) => [field, position(field)])) as Columns;
}

/** Skips a caption above the headings. Rows keep the numbers that a spreadsheet program shows. */
export function tableOf(grid: string[][]): Table {
  const rows = grid
    .map((cells, index) => ({ number: index + 1, cells: cells.map((cell) => cell.trim()) }))
    .filter(({ cells }) => cells.some(Boolean));
  const scores = rows
    .slice(0, CAPTION_ROWS_MAX)
    .map(
      ({ cells }) =>
        Object.values(guessColumns(cells)).filter((index) => index >= 0).length +
        Math.min(2, cells.filter(Boolean).length),
    );
  const top = scores.indexOf(Math.max(...scores));
  return { headings: rows[top]?.cells ?? [], rows: rows.slice(top + 1) };
}
