// What a heading, or the words before a number, say that the number is, as in client/inspect/scan/cue.cc.
export const [ID_NUMBER, MOBILE, BANK_CARD, OTHER] = [0, 1, 2, 3];

const WORDS = [
  '身份证|身份證|身份号|证件|證件|sfz|sfzh|zjhm|idcard|id card|id_card|id number|id_number|id no|id_no|' + 'identity',
  '手机|手機|电话|電話|联系|聯繫|致电|来电|回电|拨打|微信|phone|mobile|contact|msisdn|tel|call|sjh|sjhm|lxdh|vx|wx|weixin|wechat',
  '银行卡|銀行卡|卡号|卡號|信用卡|借记卡|储蓄卡|银行账|card|bankcard|cardno|yhkh',
  '额|額|价|收入|支出|产值|总值|市值|资产|资本|负债|利润|成本|预算|数量|合计|(元|（元|¥|￥|$|单号|订单|' +
    '流水|条码|信用代码|时间戳|amount|price|revenue|sales|income|assets|balance|budget|profit|cost|total|' +
    'volume|bytes|gdp|cny|rmb|usd|yuan|order|invoice|serial|barcode|timestamp|fips|geoid|tract',
];

/** "hotel" holds no "tel", and "salesman" no "sales". */
const patternOf = (word: string, cue: number) =>
  /^[a-z]/.test(word) && (word.length <= 4 || cue === OTHER)
    ? `(?<![a-z])${word}(?![a-z])`
    : word.replace(/[($]/g, '\\$&');

const GROUPS = WORDS.map(
  (all, cue) =>
    `(${all
      .split('|')
      .map((word) => patternOf(word, cue))
      .join('|')})`,
);
const ANY_WORD = GROUPS.map((group) => new RegExp(group, 'i'));
const LAST_WORD = new RegExp(`${GROUPS[OTHER]}[ :;=>)"]*$`, 'i');

/** No word cancels another. */
export const hasCue = (words: string, cue: number) => ANY_WORD[cue].test(words);
/** As in "合计:", but not in "价格面议". */
export const endsWithOtherCue = (words: string) => LAST_WORD.test(words);
