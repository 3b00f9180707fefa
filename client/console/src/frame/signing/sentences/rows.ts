// What a proposed form or requirement says. Its title is the proposer's claim, so voters get the rule itself in words.
// docs/reference/forms.md has the grammar.
import type { decoded } from '@sanquan/client';
import { fieldTitle } from '../../fields';
import { count, duration, money } from '../../format';
import { t, word } from '../../language';
import { regionName } from '../../regions';
import { actorsText, findRow, loadRules, rowTitle } from '../../rules';
import { listed, quoted } from './marks';
import { term } from './phrases';
import type { Reading } from './reading';

type Table = Record<string, [zh: string, en: string] | undefined>;
const HOOKS: Table = {
  register: ['登记', 'registering'],
  certify: ['确权', 'certifying'],
  license: ['开始经营', 'beginning to operate'],
  aggregate: ['汇集', 'aggregating'],
  process: ['数据处理', 'processing'],
  collect: ['采集', 'collecting'],
  grant: ['授权', 'granting a right'],
  'grant-usage': ['授予使用权', 'granting a usage right'],
  use: ['使用', 'using'],
  list: ['挂牌', 'listing'],
  order: ['下单', 'ordering'],
  deliver: ['交付', 'delivering'],
  apply: ['登记应用', 'recording an application'],
  publish: ['发布成果', 'publishing'],
  sell: ['转让所有权', 'selling ownership'],
  bid: ['投标', 'bidding'],
  attest: ['出具声明', 'making a statement'],
  'revoke-role': ['撤销角色', 'revoking a role'],
  'revoke-listing': ['撤销挂牌', 'revoking a listing'],
};
const OPERANDS: Table = {
  source_class: ['数据类别', 'kind of data'],
  operator: ['处理方', 'operator'],
  destination: ['目的地', 'destination'],
  outsourced: ['是否外包', 'outsourcing'],
  co_authority: ['是否为协同主管部门', 'action by a second authority'],
  sender_kind: ['发送方类型', 'kind of sender'],
  buyer_kind: ['买方类型', 'kind of buyer'],
  target: ['被处理方', 'organisation concerned'],
  label: ['数据标签', 'label'],
  class: ['数据分类', 'class'],
  schema: ['元数据规范', 'schema'],
  this_year: ['本年度', 'present year'],
  accounts_year: ['应披露年度', 'year whose accounts are due'],
};
const RELATIONS: Table = {
  eq: ['为', 'is'],
  neq: ['不是', 'is not'],
  gt: ['高于', 'is above'],
  gteq: ['不低于', 'is at least'],
  lt: ['低于', 'is below'],
  lteq: ['不高于', 'is at most'],
  isA: ['属于', 'is a kind of'],
  isPartOf: ['包含于', 'is part of'],
  isAnyOf: ['属于', 'is among'],
  isNoneOf: ['不属于', 'is none of'],
};
const STANDINGS: Table = {
  '': ['须有有效的', 'must have a valid'],
  no: ['不得有', 'must have no'],
  'no negative': ['不得有结论为不通过的', 'must have no negative'],
  'no overdue': ['不得有逾期未答复的', 'must have no overdue'],
  'no unanswered': ['不得有尚未答复的', 'must have no unanswered'],
};

const lookUp = (table: Table, name: string) => (Object.hasOwn(table, name) ? t(...table[name]!) : term(name));
const formName = (key: string) => `“${rowTitle('form', key)}”`;

/** After "where", a bare name is a field of `form`. */
function operandText(name: string, form = ''): string {
  const [, yearly, cited, field, whose] = /^(year:)?([^.]+)\.(.+)@(.+)$/.exec(name) ?? [];
  const stated = findRow('form', cited ?? form)?.form?.fields.find((one) => one.name === (field ?? name));
  if (!cited) return t('', 'the ') + (stated ? fieldTitle(stated).toLowerCase() : lookUp(OPERANDS, name));
  const [title, who] = [fieldTitle(stated ?? { name: field }).toLowerCase(), operandText(whose)];
  return t(
    `${who}的${formName(cited)}所载${title}${yearly ? '的当年累计' : ''}`,
    `the ${yearly ? 'yearly sum of the ' : ''}${title} in ${formName(cited)} of ${who}`,
  );
}

function valueText(value: string): string {
  if (value.startsWith('$')) return operandText(value.slice(1));
  if (value === 'true' || value === 'false') return value === 'true' ? t('“是”', '“yes”') : t('“否”', '“no”');
  if (value === 'CN') return t('境内', 'mainland China');
  if (/^[A-Z_]{4,}$/.test(value)) return `“${word(value)}”`;
  return /^\d+$/.test(value) ? ` ${count(value)} ` : quoted(value);
}

function conditionText(condition: string, form = ''): string {
  function comparisonText(comparison: string): string {
    const [left, relation = '', ...words] = comparison.split(/ +/);
    const values = words.filter((one) => one !== 'converted');
    const list = findRow('form', form)?.form?.fields.find(({ name }) => name === left)?.list;
    const shown = (value: string) =>
      list && findRow(list, value)
        ? `“${rowTitle(list, value)}”`
        : left === 'destination' && /^\d+$/.test(value)
          ? regionName(value)
          : valueText(value);
    const right = /^\d+ [A-Z]{3}$/.test(values.join(' '))
      ? ` ${money(values[0], values[1])} `
      : listed(values.map(shown));
    const converted =
      values.length < words.length ? t('（其他币种按比例折算）', ' (converted for other currencies)') : '';
    return [operandText(left, form), lookUp(RELATIONS, relation), t(right, right.trim())].join(t('', ' ')) + converted;
  }
  return condition.split(' and ').map(comparisonText).join(t('，且', ' and '));
}

function needText(needs: string): string {
  const [need, where] = needs.split(' where ');
  if (need === 'never') return t('一律禁止', 'it is forbidden');
  if (need.startsWith('that ')) return t('须满足', 'it must hold that ') + conditionText(need.slice(5));
  const [, some, operand, list] = /^(some )?(\S+) in (\S+)$/.exec(need) ?? [];
  if (list) {
    const [what, name] = [operandText(operand), lookUp(OPERANDS, list)];
    return t(
      `${what}${some ? '必填，且' : ''}须取自代码表“${name}”`,
      `${what} must be ${some ? 'given and ' : ''}in the list “${name}”`,
    );
  }
  const [, standing = '', forms, subject = 'asset'] =
    /^(?:(no(?: negative| overdue| unanswered)?) )?(.+?)(?: of (\S+))?$/.exec(need) ?? [];
  if (!forms) return quoted(needs);
  const keys = forms.split(' or ');
  const words = [operandText(subject), lookUp(STANDINGS, standing), keys.map(formName).join(t('或', ' or '))];
  return words.join(t('', ' ')) + (where ? t('，其中', ' in which ') + conditionText(where, keys[0]) : '');
}

function requirementText({ gate, when, needs }: decoded.Requirement): string {
  const hooks = listed(gate.split(/ +/).map((name) => lookUp(HOOKS, name)));
  const condition = when && t('，如果', ', if ') + conditionText(when);
  return t(`条文：在${hooks}时${condition}，`, `The rule says: when ${hooks}${condition}, `) + needText(needs);
}

/** The code lists from which the forms in `needs` take their values. */
function listsOf(needs = ''): string[] {
  const fields = needs.includes(' where ')
    ? needs.split(' ').flatMap((key) => findRow('form', key)?.form?.fields ?? [])
    : [];
  return fields.map(({ list }) => list).filter(Boolean);
}

export async function rowNotes(row: decoded.RuleRow | undefined, read: Reading): Promise<string[]> {
  const { form, requirement, threshold } = row ?? {};
  if (form ?? requirement) await read.forms();
  await Promise.all(listsOf(requirement?.needs).map(loadRules));
  const longest = Number(form?.term_ms_max) > 0 && duration(form?.term_ms_max);
  return [
    requirement && requirementText(requirement),
    form?.signers.length && t('有权签署：', 'Who may sign it: ') + actorsText(form.signers),
    form?.fields.length &&
      t('填写事项：', 'It asks for ') + listed(form.fields.map((field) => quoted(fieldTitle(field)))),
    longest && t(`有效期最长 ${longest}`, `It lasts at most ${longest}`),
    threshold && t(`${money(threshold)} 视同 ¥100,000`, `${money(threshold)} counts as ¥100,000`),
  ].filter((note) => typeof note === 'string');
}
