// The ledger's sentences also serve the command line, so some end in a command. The console leaves that advice out.
const FOR_TERMINALS = /`|--[a-z]|docs\/|[A-Za-z]_[A-Za-z]/;

function withoutAdvice(sentence: string): string {
  if (!FOR_TERMINALS.test(sentence)) return sentence;
  const clauses = sentence.split(/(?<=[，；]|; )/);
  const advice = clauses.findIndex((clause) => FOR_TERMINALS.test(clause));
  return clauses
    .slice(0, advice)
    .join('')
    .replace(/[，；]$/, '。')
    .replace(/; $/, '. ');
}

// Released forms cannot be reworded on the ledger.
const REWORDED = [
  ['The purposes in the list `purpose`', 'Sensitive purposes'],
  ['代码表 purpose 所列用途', '敏感用途'],
  ['日志的 evidence 行', '日志的证据记录中'],
];

// The policy and the operators have their own terms, which the command line and the API keep.
const JARGON = [
  ['授权经营', '指定销售方'],
  ['授权许可', '销售授权'],
  ['整合汇集', '数据合并'],
  ['处理加工该', '处理该'],
  ['处理加工', '数据处理'],
  ['目录内编号', '内部编号'],
  ['签名门限', '所需签名数'],
  ['门限', '所需签名数'],
  ['区块高度', '账本序号'],
  ['账本高度', '账本序号'],
  ['高度', '账本序号'],
  ['结算预付款', '结清余款'],
  ['托管文件', '代存文件'],
  ['托管的文件', '代存的文件'],
];

const replaced = (written: string, pairs: string[][]) =>
  pairs.reduce((all, [old, plain]) => all.replaceAll(old, plain), written);

/** Only for the programs' own words. In what a user or an office wrote, 高度 may well mean an altitude. */
export const withoutJargon = (written: string) => replaced(written, JARGON);

export const forPeople = (written: string) =>
  replaced(written, REWORDED)
    .split(/(?<=。|\. )/)
    .map(withoutAdvice)
    .join('')
    .trim() || written;

/** Codes whose sentence would say too little without its command, or speaks to a programmer. */
export const PLAIN_SENTENCES: Record<string, [zh: string, en: string] | undefined> = {
  AUTHENTICATION_FAILED: [
    '节点未能确认您的身份。请核对本机时钟后重新登录。',
    'The node could not confirm who you are. Check this device’s clock, and sign in again.',
  ],
  AUTHENTICATION_REQUIRED: ['此内容需用密钥文件登录后查看。', 'Sign in with your key file to see this.'],
  FORBIDDEN: ['贵方无权查看该记录。', 'Your organisation may not see this record.'],
  MANDATE_UNLIMITED: [
    '本网络要求委托设有限制：买入须指定总额和资产，卖出须指定最低价格。',
    'This network requires limits on mandates: a total and an asset for buying, and a lowest price for selling.',
  ],
  NOT_A_PSEUDONYM: ['个人只能以假名编号登记。', 'An individual can be registered only under a pseudonym.'],
  PARTY_UNCONFIRMED: [
    '该机构由交易中心录入，须经信息化主管部门核实后，方可持有资产、出售、投标或提出异议。',
    'An exchange entered this company. It can own, sell, bid and object once the informatisation authority confirms it.',
  ],
  RULES_NOT_NEXT: [
    '只能升级到现行规则版本的下一版本。',
    'An upgrade must name the rules version after the one in force.',
  ],
  STATEMENT_MISSING: [
    '缺少规定要求的有效声明，请联系有权签署的机构出具。',
    'A requirement asks for a statement that is not in force. Ask one of its signers to make it.',
  ],
  WINDOW_TOO_LONG: ['有效期超出规则允许的范围。', 'The transaction would stay valid for longer than the rules allow.'],
};
