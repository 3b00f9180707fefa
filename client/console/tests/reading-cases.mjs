// Files, and what each of their rows must become: "identifier|title|publisher|access|issued", or a pattern for the refusal.
import { execFileSync } from 'node:child_process';
import { binaryWorkbook, workbook } from './workbooks.mjs';

const HEADER = ['编号', '数据集名称', '提供单位', '开放属性', '发布日期'];
const OPEN = '无条件开放';
const STALE = '<calcPr fullCalcOnLoad="1"/>';
const grid = (text) => text.split('\n').map((line) => line.trim().split('|'));
const csv = (rows, separator = ',') =>
  rows.map((row) => row.map((cell) => (cell.includes(separator) ? `"${cell}"` : cell)).join(separator)).join('\r\n');

const IDENTIFIERS = [
  [{ value: 101, format: '000000' }, '000101'],
  [{ value: 102, format: '"HT-"0000' }, 'HT-0102'],
  [{ value: 1234567, format: '0000\\-0000' }, '0123-4567'],
  [{ value: 7, format: '"2026"000' }, '2026007'],
  [{ value: 103, format: '000\\ 000' }, '000 103'],
  [{ value: 12345, format: '#\\ ##0' }, '12345'],
  [{ value: 0.15, format: 9 }, '15%'],
  [{ value: 0.07, format: '0.0%' }, '7%'],
  [{ value: 12.5, format: '0.0"万元"' }, '12.5万元'],
  [{ value: 125000, format: '0\\.0000"万"' }, '12.5000万'],
  [{ value: -5, format: '0_);[Red]\\(0\\)' }, '-5'],
  [{ value: 0, format: '_ "¥"* #,##0.00_ ;_ "¥"* \\-#,##0.00_ ;_ "¥"* "-"??_ ;_ @_ ' }, '¥0'],
  [{ value: 1, format: '[=1]"甲";[=2]"乙";General' }, '甲'],
  [{ value: 3, format: '[=1]"甲";[=2]"乙";General' }, '3'],
  [{ value: 104, format: '[DBNum1][$-804]General"号"' }, '104号'],
  [{ value: 105, format: '0.00E+00' }, '105'],
  [{ value: 1.5, format: 46 }, '36:00:00'],
  [{ value: 2.5, format: 'h:mm' }, '60:00:00'],
  [{ value: -0.25, format: '[h]' }, '-06:00:00'],
  [{ value: 0.00390625, format: '[mm]:ss.0' }, '00:05:37.500'],
  [{ value: 106, format: '@' }, '106'],
  [{ value: 'A7', format: '"HT-"@' }, 'HT-A7'],
  [{ xml: '<v>19.989999999999998</v>' }, '19.99'],
  [{ xml: '<v>1</v>', type: 'b' }, 'TRUE'],
  [{ xml: '<f>1+1</f><v>2</v>' }, '2'],
  [{ xml: '<is><r><t>R</t></r><r><t>&#x20BB7;</t></r><rPh><t>x</t></rPh></is>', type: 'inlineStr' }, 'R𠮷'],
  ['D-1_x000D_', 'D-1'],
  ['a_x005F_x0041_', 'a_x0041_'],
  ['_xD842__xDFB7_', '𠮷'],
  [{ value: 125000, format: '#,##0,' }, /A\d+: its number format shows the value in thousands/],
  [{ value: 125001, format: '0\\.0,"万"' }, /in thousands or millions/],
  [{ value: 1250000, format: '[>=1000000]0.00,,"M";0' }, /in thousands or millions/],
  [{ value: 5, format: ';;;' }, /hides the value/],
  [{ value: 'secret', format: ';;;' }, /hides the value/],
  [{ xml: '<f>1+1</f>' }, /never calculated/],
  [{ xml: '<f>1+1</f><v></v>' }, /never calculated/],
  [{ xml: '<f>A1</f>', type: 'str' }, /never calculated/],
  [{ xml: '<f>1/0</f><v>#DIV/0!</v>', type: 'e' }, /formula failed/],
  ['########', /too narrow/],
];

const withIdentifiers = (pairs, options) => ({
  file: workbook([HEADER, ...pairs.map(([cell]) => [cell, '名录', '教育局', OPEN])], options),
  rows: pairs.map(([, shown]) => (shown instanceof RegExp ? shown : `${shown}|名录|教育局|PUBLIC|`)),
});
const withDates = (pairs, options) => ({
  file: workbook([HEADER, ...pairs.map(([cell], n) => [`D${n}`, '名录', '教育局', OPEN, cell])], options),
  rows: pairs.map(([, date], n) => `D${n}|名录|教育局|PUBLIC|${date}`),
});

const TWO_ROWS = grid(`湖城市公共数据目录
  编号|数据集名称|提供单位|共享属性||开放属性|
  |||共享类型|共享条件|开放条件|开放类型
  1a|名录|教育局|有条件共享|依申请|无|无条件开放`);
const ONE = ['1a|名录|教育局|PUBLIC|'];
const PLAIN = [HEADER, ['1a', '名录', '教育局', OPEN]];

export const CASES = {
  'formats, escapes and faults': withIdentifiers(IDENTIFIERS),
  'formulas that await calculation': withIdentifiers(
    [
      [{ xml: '<f>1+1</f><v>0</v>' }, /A2: its formula was never calculated/],
      [{ xml: '<f t="array" ref="A3:A4">B1:B2</f><v>0</v>' }, /A3: its formula/],
      [0, /A4: its formula/],
      [5, '5'],
    ],
    { settings: STALE },
  ),
  'a fault in an unused column': {
    file: workbook(
      [
        [...HEADER, '下载量'],
        [...PLAIN[1], '', { xml: '<f>1</f><v>0</v>' }],
      ],
      { settings: STALE },
    ),
    rows: ONE,
  },
  'dates in every form': withDates([
    [{ value: 46082.5, format: 14 }, '2026-03-01'],
    [{ value: 46082, format: 'yyyy"年"m"月"d"日"' }, '2026-03-01'],
    [{ value: 20260301, format: 14 }, '2026-03-01'],
    ...[46082, '46082.4', '2026/3/1 9:30', '二〇二六年三月一日', '1 Mar 2026', 'March 1, 2026', '01.03.2026'].map(
      (cell) => [cell, '2026-03-01'],
    ),
    ['2026年3月', '2026-03'],
    ['01/03/2026', ''],
    ['2026/2/30', ''],
    [{ value: 46082, format: ';;;' }, ''],
  ]),
  'the day comes first': withDates([
    ['01/03/2026', '2026-03-01'],
    ['15/04/2026', '2026-04-15'],
    ['01/03/26', ''],
  ]),
  'the month comes first': withDates([
    ['01/03/2026', '2026-01-03'],
    ['01.03.2026', '2026-01-03'],
    ['4/15/2026', '2026-04-15'],
  ]),
  'dates that contradict each other': withDates([
    ['01/03/2026', ''],
    ['15/04/2026', ''],
    ['04/15/2026', ''],
    ['05/05/2026', '2026-05-05'],
  ]),
  'dates from 1904': withDates(
    [
      [{ value: 44895, format: 14 }, '2026-12-01'],
      [44895, '2026-12-01'],
    ],
    { settings: '<workbookPr date1904="true"/>' },
  ),
  'merged cells': {
    file: workbook(
      [HEADER, ...grid(`1a|名录|教育局|${OPEN}\n2a|计划|被遮住的局|\n||被遮住的局\n3a|站点|交通局|有条件开放`)],
      { merges: ['C2:C4', 'D2:D4'] },
    ),
    rows: [...ONE, '2a|计划|教育局|PUBLIC|', '3a|站点|交通局|RESTRICTED_PUBLIC|'],
  },
  'a merge to the end of the sheet': { file: workbook(PLAIN, { merges: ['D2:XFD1048576', 'x', 'B9:A1'] }), rows: ONE },
  'merges that overlap without end': {
    file: workbook([HEADER, ...Array(300).fill(['a', 'b', 'c'])], { merges: Array(70_000).fill('Z1:Z400') }),
    refusal: /too large/,
  },
  'two header rows': {
    file: workbook(TWO_ROWS, { merges: ['A1:G1', 'A2:A3', 'B2:B3', 'C2:C3', 'D2:E2', 'F2:G2'] }),
    rows: ONE,
  },
  'two header rows in CSV': { file: csv(TWO_ROWS), rows: ONE },
  'two header rows whose merged cells were filled': {
    file: csv(
      grid(
        `编号|数据集名称|提供单位|开放属性|开放属性\n编号|数据集名称|提供单位|开放条件|开放类型\n1a|名录|教育局|无|${OPEN}`,
      ),
    ),
    rows: ONE,
  },
  'headings that are guessed': {
    file: csv(
      grid(`序号|数据集ID|資料資源名稱|数据资源提供部门|开放属性|首次发布日期\n1|1a|名录|教育局|${OPEN}|2026-03-01`),
    ),
    rows: ['1a|名录|教育局|PUBLIC|2026-03-01'],
  },
  'parts in another case and folder': {
    file: workbook(PLAIN, { folder: 'book', rename: (name) => name.toUpperCase() }),
    rows: ONE,
  },
  'an HTML table': {
    file: `<html><style>td {}</style><table><tr><th>${HEADER.join('<th>')}
      <tr><td>007<td><b>学校</b>&amp;校区<td rowspan=2>教育局<td>${OPEN}<td>2026-03-01
      <tr><td>008</td><td> 幼儿园 </td><td>${OPEN}</td><td>&nbsp;</td></tr></table>`,
    rows: ['007|学校&校区|教育局|PUBLIC|2026-03-01', '008|幼儿园|教育局|PUBLIC|'],
  },
  'an HTML table that ends too soon': { file: '<html><table><tr><td>名称<tr><td>学', refusal: /cut off/ },
  'an .xls workbook': {
    file: binaryWorkbook(
      [
        HEADER,
        [{ value: 7, format: '000' }, '学校', '教育局', OPEN, { value: 46082, format: 'yyyy/m/d' }],
        ['008', '幼儿园', '', OPEN],
      ],
      [1, 2, 2, 2],
    ),
    rows: ['007|学校|教育局|PUBLIC|2026-03-01', '008|幼儿园|教育局|PUBLIC|'],
  },
};

const DATE_FORMS = [
  (y, m, d) => `${y}/${+m}/${+d} 9:30`,
  (y, m, d) => `${y}年${+m}月${+d}日`,
  (y, m, d) => y + m + d,
  (y, m, d) => `${d}/${m}/${y}`,
  (y, m, d) => `${+m}/${+d}/${y}`,
  (y, m, d) => `${d}.${m}.${y}`,
  (y, m, d) => String(Date.UTC(y, m - 1, d) / 86_400_000 + 25_569),
];

/** One catalogue, saved with an encoding, a separator, a date form and title rows that the seed chooses. */
export function savedAgain(seed) {
  const pick = (choices) => choices[((seed = (seed * 48_271) % 2_147_483_647) >> 8) % choices.length];
  const records = grid(
    `A-1|學校名錄, 全市|教育局|2026-03-01\nA-2|公車站點; 路線|交通局|2026-04-15\nA-3|空氣品質|環保局|2025-12-02`,
  );
  const form = pick(DATE_FORMS);
  const rows = [
    ...pick([[], [['資料目錄']], [['資料目錄, 2026', '', ''], [''], ['製表: 資訊中心']]]),
    ['編號', '資料集名稱', '提供機關', 'Access', '上架日期'],
    ...records.map(([id, title, office, date]) => [id, title, office, 'public', form(...date.split('-'))]),
  ];
  const encoding = pick(['UTF-8', 'UTF-16', 'UTF-16LE', 'GB18030', 'BIG5', 'xlsx']);
  const input = csv(rows, pick([',', ';', '\t', '|']));
  return {
    file: encoding === 'xlsx' ? workbook(rows) : execFileSync('iconv', ['-f', 'UTF-8', '-t', encoding], { input }),
    rows: records.map(([id, title, office, date]) => [id, title, office, 'PUBLIC', date].join('|')),
  };
}
