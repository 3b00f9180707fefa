// Reads the words and dates that people type into cells. Each reader returns nothing when it does not understand.
import type { Text } from '../../../frame';
import { folded } from './columns';

export function oneOf(spellings: Record<string, string>) {
  const known = new Map(Object.entries(spellings).flatMap(([value, others]) => [value, ...others.split('|')].map((one) => [folded(one), value])));
  known.delete('');
  return (cell: string) => known.get(folded(cell));
}

const namedAccess = oneOf({
  PUBLIC: 'open|公开|公開|开放|完全开放|普遍开放|无条件开放|一般民眾',
  RESTRICTED_PUBLIC: 'restricted|受限|受限公开|受限开放|有条件公开|有条件开放|依申请开放|依申请公开|有条件共享|无条件共享',
  NON_PUBLIC: 'private|closed|不公开|不公開|非公开|不开放|不予开放|不共享|不予共享',
});
const answeredAccess = oneOf({ PUBLIC: '是', NON_PUBLIC: '否' });
/** Under any other heading, such as 是否涉密, "yes" may mean the opposite. */
export const readAccess = (cell: string, heading = '') =>
  namedAccess(cell) ?? (['是否向社会开放', '是否开放', '是否公开'].includes(heading) ? answeredAccess(cell) : undefined);
export const readLevel = oneOf({ GENERAL: '一般|一般数据', IMPORTANT: '重要|重要数据', CORE: '核心|核心数据' });
export const readSourceClass = oneOf({ PUBLIC_DATA: 'public|公共数据', ENTERPRISE_DATA: 'enterprise|企业数据', PERSONAL_DATA: 'personal|个人数据' });

const namedPeriod = oneOf({
  'R/PT1S': 'real time|continuous|实时|即時', 'R/PT1H': 'hourly|每小时|每小時', 'R/P1D': 'daily|每日|每天|日', 'R/P1W': 'weekly|每周|每週|周',
  'R/P1M': 'monthly|每月|月', 'R/P3M': 'quarterly|每季度|每季|季度', 'R/P6M': 'semiannual|每半年|半年', 'R/P1Y': 'annual|annually|yearly|每年|年|年度',
  '': 'irregular|never|as needed|不定期|不定时|不定時|不更新',
});
export const readPeriod = (cell: string) => (/^R\/P(T?\d+(\.\d+)?[YMWDHS])+$/.test(cell) ? cell : namedPeriod(cell));

const namedType = oneOf({
  'text/csv': 'csv', 'text/plain': 'txt', 'text/html': 'html', 'application/json': 'json', 'application/geo+json': 'geojson',
  'application/xml': 'xml', 'application/pdf': 'pdf', 'application/zip': 'zip', 'application/vnd.ms-excel': 'xls',
  'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet': 'xlsx|excel',
});
export const readMediaType = (cell: string) => (/^(application|audio|image|model|text|video)\/[\w.+-]+$/i.test(cell) ? cell.toLowerCase() : namedType(cell));

/** The year must come first, because 1/2/2024 means different days in different countries. */
export function readDate(cell: string): string | undefined {
  const found = /^(\d{4})(\d\d)(\d\d)$/.exec(cell) ?? /^(\d{4})(?:[-/.年](\d\d?)(?:[-/.月](\d\d?))?)?[年月日]?(?:[ T]\d\d?:.*)?$/.exec(cell);
  if (!found) return undefined;
  const written = found.slice(1).filter(Boolean).map((part) => part.padStart(2, '0')).join('-');
  return new Date(written).toJSON()?.startsWith(written) ? written : undefined;
}

/** The script decides which text is the Chinese one, because people do not always type in the language of the page. */
export function bilingual(first: string, second = ''): Text {
  return /\p{Script=Han}/u.test(first) ? { zh: first, en: second } : { zh: second, en: first };
}
