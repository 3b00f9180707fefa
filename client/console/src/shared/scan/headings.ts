// Tells titles, headings, data and notes apart. client/inspect/rows/headings.cc gives the reason for each rule.
import { bytesOf, isPlaceholder, plainCell } from '../sheets/cells';
import { joinHeader } from '../sheets/header';
import { headingWords, simplifiedCell } from '../sheets/headings';

const [TITLES_MAX, COMPARED_MAX, JUDGED_BYTES_MAX] = [100, 100, 256];
const [WORDS, CODE, FIGURE, YEAR, NUMBER] = [0, 1, 2, 3, 4];
const [AGAINST, NO_VOTE, HINT, IN_FAVOUR] = [0, 1, 2, 3];
const listOf = (words: string) => words.split(/\s+/);

const USUAL = listOf(`city country state province region district county town station company department shop product
  item brand sex gender age day month year time price value amount count key label text note notes comment comments
  remark remarks message content question answer source owner author publisher user customer contact tel mobile mail
  word language 省 市 省份 城市 地区 区县 州市 国家 单位 部门 机构 企业 公司 行业 产品 商品 品种 项目 指标 站点 景区 店铺
  门店 客户 用户 民族 职业 职务 岗位 学历 手机 留言 评论 问题 答案 身份证 银行卡`);
const ENDINGS = listOf(`name id code date type category status title description address phone email url number
  名称 姓名 店名 编号 序号 代码 编码 号码 证号 卡号 账号 手机号 日期 时间 年份 类型 类别 分类 状态 标题 描述 说明 备注
  内容 地址 电话 邮箱 性别 年龄 金额 价格 数量 等级 方式 联系人 负责人`);
const TOTALS = listOf('合计 合计行 总计 小计 共计 本页合计 本月合计 total totals sum subtotal grandtotal');
const NOTES = listOf('注 备注 附注 注释 说明 填表说明 填报说明 以下空白 note');
const LABELS = listOf(`注意 来源 数据来源 资料来源 制表 制表人 填表人 填报人 审核 审核人 负责人 联系人 联系电话 填报单位
  填表日期 填报日期 制表日期 统计日期 导出时间 notes remark remarks source sources preparedby approvedby contact`);

export const isSameRow = (one: string[], other: string[]) =>
  one.length === other.length && one.every((cell, at) => cell === other[at]);
const filledIn = (row: string[]) => row.filter(Boolean).length;
const withoutFigures = (cell: string) => cell.replace(/[\d.,]/g, '');
const isProgramName = (cell: string) => /^[a-z\d_]*$/.test(cell);
const startOf = (cell = '') => cell.slice(0, new TextEncoder().encodeInto(cell, new Uint8Array(JUDGED_BYTES_MAX)).read);

function lookOf(cell: string): number {
  if (!/\d/.test(cell)) return WORDS;
  if (/^((18|19|20)\d\d|2100)$/.test(cell)) return YEAR;
  if (/^-?[\d.,+%$' ]*$/.test(cell)) return NUMBER;
  return /^[-\d.,+/:TZ ]*$/.test(cell) ? FIGURE : CODE;
}

function isUsualHeading(cell: string): boolean {
  const words = plainCell(headingWords(cell.split('(')[0]).replace(/[-_.]/g, ' '));
  const last = words.slice(words.lastIndexOf(' ') + 1);
  const ends = (ending: string) => (isProgramName(ending) ? last === ending : last.endsWith(ending));
  return bytesOf(words) <= 24 && (USUAL.includes(words) || ENDINGS.some(ends));
}

function judged(written?: string): string {
  const cell = plainCell(startOf(written));
  return !/\d/.test(cell) && (['NA', 'NaN', '\\N', '?'].includes(cell) || isPlaceholder(simplifiedCell(cell)))
    ? ''
    : cell;
}

/** Whether the cell stands out from the values below it. A hint is what a rare value shows too. */
function headingVote(cell: string, values: string[]): number {
  const most = (test: (value: string) => boolean) => 2 * values.filter(test).length > values.length;
  const look = lookOf(cell);
  if (look >= FIGURE) return look === FIGURE && most((value) => lookOf(value) === NUMBER) ? IN_FAVOUR : AGAINST;
  if (values.includes(cell) || (look === CODE && most((value) => withoutFigures(value) === withoutFigures(cell))))
    return AGAINST;
  const hasCodes = look === WORDS && !cell.includes('@') && values.every((value) => /[\d@]/.test(value));
  const isBareCode = (value: string) => bytesOf(withoutFigures(value)) <= 10 || mayIdentify(value);
  if (most((value) => lookOf(value) >= FIGURE) || (hasCodes && most(isBareCode))) return IN_FAVOUR;
  if (isUsualHeading(cell) && !most(isUsualHeading)) return IN_FAVOUR;
  if (values.length > 0 && (hasCodes || values.length >= 10 * new Set(values).size)) return HINT;
  return isProgramName(cell) && !values.some(isProgramName) ? HINT : NO_VOTE;
}

const follows = (left = '', right = '') =>
  /^\d{1,6} \d{1,6}$/.test(`${left} ${right}`) &&
  (lookOf(left) === YEAR ? [1, -1, 5, 10] : [1]).includes(Number(right) - Number(left));

/** Whether the text has the shape of an e-mail address, or a number as long as a mobile's. */
export const mayIdentify = (text: string) => /\d([- .()]*[\d*]){10}|^.[^@]*(?<![ .])@.*\./.test(plainCell(text));

/** Headings are published, so a row counts as data unless something shows that it is not. */
export const hasUsualHeading = (row: string[]) => row.some((cell) => isUsualHeading(judged(cell)));

export function areHeadings(row: string[], below: string[][] = []): boolean {
  if (row.some((cell) => mayIdentify(startOf(cell)))) return false;
  const others = below.slice(0, COMPARED_MAX).filter((other) => !isSameRow(other, row));
  const votes = row.slice(0, COMPARED_MAX).map((written, at) => {
    const cell = judged(written);
    if (!cell) return NO_VOTE;
    const values = others.map((other) => judged(other[at])).filter(Boolean);
    const isPeriod = lookOf(cell) === YEAR && values.length > 0 && lookOf(values[0]) !== YEAR;
    if (follows(written, row[at + 1]) || follows(row[at - 1], written)) return isPeriod ? IN_FAVOUR : NO_VOTE;
    return isPeriod ? NO_VOTE : headingVote(cell, values);
  });
  const [against, hints, inFavour] = [AGAINST, HINT, IN_FAVOUR].map(
    (kind) => votes.filter((one) => one === kind).length,
  );
  if (inFavour) return inFavour + hints > 2 * against;
  return !against && 2 * hints > Math.min(filledIn(row), COMPARED_MAX) && !below.some((other) => isSameRow(other, row));
}

function isTitle([row, next, ...rest]: string[][], width: number): boolean {
  const [filled, first] = [filledIn(row), judged(row[0])];
  if (!next || lookOf(first) === NUMBER) return false;
  if (width === 1)
    return (
      filled === 1 &&
      !isUsualHeading(first) &&
      isUsualHeading(judged(next[0])) &&
      lookOf(judged(rest[0]?.[0])) !== WORDS
    );
  if (filled === 1) return row.length !== 2 || width !== 2;
  if (lookOf(first) < FIGURE && (first.endsWith(':') || new Set(row).size === 1)) return true;
  return (
    filled < width &&
    (2 * filled < width || first.startsWith('#') || filledIn(next) <= filled || areHeadings(next, rest))
  );
}

function headerAt(rows: string[][]) {
  const layers = [];
  for (const [number, cells] of rows.slice(0, 3).entries()) {
    if (number && !areHeadings(cells, rows.slice(number + 1))) break;
    layers.push({
      number,
      cells,
      copies: cells.flatMap((cell, at) => (number && cell && cell === rows[0][at] ? at : [])),
    });
  }
  const header = joinHeader(layers, 0);
  return areHeadings(header.headings, rows.slice(header.height)) ? header : undefined;
}

export function findTop(rows: string[][]) {
  const counts = rows
    .slice(rows.length >> 1)
    .map(filledIn)
    .sort((a, b) => a - b);
  const width = counts[(counts.length * 3) >> 2];
  let top = { titles: 0, height: 0, headings: [] as string[] };
  for (const [at, row] of rows.slice(0, TITLES_MAX).entries()) {
    const mayBeTitle = isTitle(rows.slice(at), width);
    if (mayBeTitle && filledIn(row) === 1) {
      top.titles += Number(top.titles === at);
      continue;
    }
    const header = headerAt(rows.slice(at));
    if (header) top = { ...header, titles: at };
    if (!mayBeTitle || top.height > 1) break;
  }
  return top;
}

/** Whether lines without headings are a document rather than a list. */
export function isProse(rows: string[][]): boolean {
  const sentences = rows.filter((row) => row[0].split(' ', 4).length > 3 || /[.。]$/.test(row[row.length - 1]));
  const even = rows.filter(({ length }) => length > 1 && length === rows[rows.length >> 1].length);
  const identifying = rows.filter((row) => row.some(mayIdentify));
  return (
    identifying.length < Math.min(rows.length, 2) &&
    3 * even.length <= 2 * rows.length &&
    (rows.length === 1 || 3 * sentences.length >= rows.length)
  );
}

function labelsTotal(label: string): boolean {
  const saysTotal = (words: string) => TOTALS.includes(words.replace(/[ :]/g, '').split('(')[0]);
  const [, words = ''] = /^(\D*)\d[\d, ]*([项条个类]?|个数据集|条记录|datasets|records|rows|items)$/.exec(label) ?? [];
  return saysTotal(label) || /^\D*小计$/.test(label) || saysTotal(words) || words.trim() === '共';
}

/** Whether a row at the end of a table is a total or a note. */
export function isFoot(row: string[], width: number): boolean {
  const [first, ...rest] = row.filter(Boolean);
  const label = simplifiedCell(first);
  if (labelsTotal(label)) return rest.every((cell) => lookOf(cell) !== WORDS || isPlaceholder(cell));
  const word = label.split(':')[0].replace(/[ *\d]/g, '');
  const isNote = NOTES.includes(word) || (label.includes(':') && LABELS.includes(word));
  const isRemark = row.length === 1 && lookOf(label) < FIGURE && /。$| rows\)$|^# |: /.test(label);
  return filledIn(row) < width && (isNote || isRemark);
}
