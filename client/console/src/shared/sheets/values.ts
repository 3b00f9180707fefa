// Reads the words that people type into cells. Each reader returns nothing when it does not understand.
import { accessLevels, accessQuestions, mediaTypes, periods } from 'virtual:vocabulary';
import type { Text } from '../../frame';
import { folded } from './columns';

/** A reader of the values, each of which may also be written in one of its other spellings. */
export function oneOf(spellings: Iterable<[value: string, others: string[]]>) {
  const known = new Map(
    [...spellings].flatMap(([value, others]) => [value, ...others].map((one) => [folded(one), value])),
  );
  known.delete('');
  return (cell: string) => known.get(folded(cell));
}

const namedAccess = oneOf(accessLevels);
const answeredAccess = oneOf([
  ['PUBLIC', ['是']],
  ['NON_PUBLIC', ['否']],
]);
/** Under any other heading, such as 是否涉密, "yes" may mean the opposite. */
export const readAccess = (cell: string, heading = '') =>
  namedAccess(cell) ?? (accessQuestions.includes(heading) ? answeredAccess(cell) : undefined);
export const readLevel = oneOf([
  ['GENERAL', ['一般', '一般数据']],
  ['IMPORTANT', ['重要', '重要数据']],
  ['CORE', ['核心', '核心数据']],
]);
export const readSourceClass = oneOf([
  ['PUBLIC_DATA', ['public', '公共数据']],
  ['ENTERPRISE_DATA', ['enterprise', '企业数据']],
  ['PERSONAL_DATA', ['personal', '个人数据']],
]);

const namedPeriod = oneOf(periods);
export const readPeriod = (cell: string) => (/^R\/P(T?\d+(\.\d+)?[YMWDHS])+$/.test(cell) ? cell : namedPeriod(cell));

const namedType = oneOf(mediaTypes);
const readMediaType = (cell: string) =>
  /^(application|audio|image|model|text|video)\/[\w.+-]+$/i.test(cell) ? cell.toLowerCase() : namedType(cell);

/** Also for 电子表格-xlsx and "Excel file (.xlsx)". Any other English word may make it another format, as in "zipped CSV". */
export function describedMediaType(cell: string): string | undefined {
  let words = cell
    .toLowerCase()
    .split(/[^a-z\d]+/)
    .filter((word) => !/^(and|or|files?|format|data|document|spreadsheet|ms|microsoft|esri|)$/.test(word));
  if (words.length > 1) words = words.filter((word) => !/^(excel|word|text)$/.test(word));
  return readMediaType(cell) ?? (words.length === 1 ? readMediaType(words[0]) : undefined);
}

/** Slashes, blanks and "and" are also parts of names, so they separate only known formats. */
export function listedFormats(cell: string): string[] {
  const formats = cell.split(/ ?[,;，；、|] ?/).flatMap((format) => {
    const parts = ` ${format}`.split(/ and | or |[&和或及/ ]/).filter(Boolean);
    return parts.every(describedMediaType) && !format.includes('(') ? parts : [format];
  });
  return formats.length > 1 && !readMediaType(cell) ? [...new Set(formats)] : [cell];
}

/** The script decides which text is the Chinese one, because people do not always type in the language of the page. */
export function bilingual(first: string, second = ''): Text {
  return /\p{Script=Han}/u.test(first) ? { zh: first, en: second } : { zh: second, en: first };
}
