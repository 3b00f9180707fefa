// Rows of cells, and the marks that stand for a value that is lost. They are those of client/import/sheets/cell_faults.h.
import { placeholders } from 'virtual:vocabulary';
import type { Text } from '../../frame';

export interface Row {
  /** As a spreadsheet program shows it. */
  number: number;
  cells: string[];
  /** The cells as releases up to dc14a9b read them. Identifiers on ledgers were made of these. */
  earlier?: string[];
  /** The columns whose text belongs to a merged cell that begins in a row above. */
  copies?: number[];
  countsFrom1904?: boolean;
}

export const NOT_CALCULATED = '#NOT_CALCULATED!';
export const HIDDEN = '#HIDDEN!';

const FAULTS: [RegExp, string, string][] = [
  [
    /^#NOT_CALCULATED!$/,
    '公式尚未计算；请用 Excel 或 WPS 打开文件，重新计算后保存',
    'its formula was never calculated; open the file in Excel or WPS, recalculate it and save it',
  ],
  [
    /^#HIDDEN!$/,
    '数字格式隐藏了该值；请将单元格格式设为“常规”',
    'its number format hides the value; format the cell as General',
  ],
  [
    /^#SCALED\(.*!$/,
    '数字格式将数值按千、万或百万缩小显示；请将单元格格式设为“常规”',
    'its number format shows the value in thousands or millions; format the cell as General',
  ],
  [
    /^#{3,}$/,
    '保存时列宽不足，数值已丢失；请重新填写',
    'it was saved from a column that was too narrow; enter the value again',
  ],
  [
    /^#(N\/A|NAME\?|GETTING_DATA|(DIV\/0|NULL|NUM|REF|VALUE|SPILL|CALC|FIELD|BLOCKED|CONNECT|UNKNOWN)!)$/,
    '公式出错；请更正公式，或直接填写数值',
    'its formula failed; correct it, or enter the value',
  ],
];

/** Full-width forms become ASCII, and blanks single spaces. */
export const plainCell = (cell = '') =>
  cell
    .replace(/[\uff01-\uff5e]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0))
    .replace(/[\u200b-\u200f\u202a-\u202e\ufeff]/g, '')
    .replace(/[\u2010-\u2013\u2212]/g, '-')
    .replace(/\s+/g, ' ')
    .trim();

/** Whether the cell only says that there is no value, as 暂无, N/A and a dash do. */
export const isPlaceholder = (cell = '') =>
  /^[-/\\—]+$/.test(plainCell(cell)) || placeholders.includes(plainCell(cell).toLowerCase());

/** Whether a code looks as if a spreadsheet had taken it for a number: 5.30102E+17, or only zeros after fifteen digits. */
export const isRoundedCode = (code = '') => /^(\d([.,]\d+E\+?|E\+)\d+|\d{15}0+)$/i.test(code);

export const bytesOf = (text: string) => (/[\x80-\uffff]/.test(text) ? new TextEncoder().encode(text) : text).length;

/** The number of cells up to the last one that has a text. */
export const widthOf = ({ cells }: Row) => cells.findLastIndex(Boolean) + 1;

const letters = (column: number): string =>
  column < 0 ? '' : letters(Math.floor(column / 26) - 1) + String.fromCharCode(65 + (column % 26));
export const addressOf = (row: Row, column: number) => letters(column) + row.number;

/** Cell, cause and remedy, if the cell cannot be used. */
export function faultOf(row: Row, column: number): Required<Text> | undefined {
  const fault = FAULTS.find(([mark]) => mark.test(row.cells[column] ?? ''));
  if (!fault) return undefined;
  const address = addressOf(row, column);
  return { zh: `单元格 ${address}：${fault[1]}。`, en: `Cell ${address}: ${fault[2]}.` };
}
