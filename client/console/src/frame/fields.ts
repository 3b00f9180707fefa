// Decides how a field of a record, an operation or a receipt is shown. Unknown fields appear as they are.
import type { InjectionKey } from 'vue';
import { dayText } from './custody';
import { dateTime, duration, money, percent } from './format';
import { t, text, visible, word, type Text } from './language';
import { ALL_HISTORY, frequencyText } from './series';
import type { Fact } from './signing/transact';

/** Where this is provided, names come from it alone, by state key, and the node is never asked. */
export const PROVEN_NAMES: InjectionKey<(key: string) => Text | undefined> = Symbol();

/** The time in a record that waits for a decision. */
export const UNTIL_DECIDED = String(2n ** 64n - 1n);
export const ASSET_CODE = /^\d{6}[A-Z]\d{10}[0-9A-Z]$/;
const PARTY_FIELD =
  /^(organisation|by|buyer|seller|sender|holder|grantor|grantee|owners?|exchange|consumer|provider|objector|operator|responsible_officer|(co)?signers?|signed|submitter|lead|proposer|reviewer|members?|bank|office|payee|payer|addressees|asker|counterparty|accused|to|from|\w+_by)$/;
const ENUM_FIELD =
  /(^|_)(status|state|stage|mode|part|actions?|right|level|class|access|kind|change|message|roles?|reviewers|awaits|review|before|operator|hash|profile|channel)$/;

export const isParty = (name: string, value: unknown) =>
  /^X-[\w.-]+$/.test(String(value))
    ? !isWritten(name)
    : PARTY_FIELD.test(name) && /^[0-9A-Z]{18,20}$/.test(String(value));
export const isAsset = (name: string, value: unknown) =>
  /^(asset|source|subject|code)$/.test(name) && ASSET_CODE.test(String(value));

const hasOnly = (value: object, ...names: string[]) => Object.keys(value).every((key) => names.includes(key));
export const isText = (value: unknown): value is Text => value instanceof Object && hasOnly(value, 'zh', 'en');

/** Whether a field holds what a user wrote. */
export const isWritten = (name: string) =>
  /(^|_)(reason|reference|resolution|purposes?|identifier|catalogue|publisher|keywords|license|name|note|withdrawal|appeal|tool)$/.test(
    name,
  );

/** Whether a value consists of digests or keys, which tell a person nothing. */
export const isDigest = (name: string, value: unknown): boolean =>
  Array.isArray(value)
    ? value.every((item) => isDigest(name, item))
    : typeof value === 'string' && !/amount|price|total/.test(name) && /^(?:\w+[-/:])?[0-9a-f]{32,}$/.test(value);

interface Constraint {
  left_operand: string;
  operator?: string;
  right_operand?: string[];
  unit?: string;
}

function constraintText({ left_operand, operator, right_operand = [], unit }: Constraint): string {
  const limits = right_operand.map((limit) => {
    if (unit) return /^\d+$/.test(limit) ? money(limit, unit) : `${limit} ${unit}`;
    return left_operand === 'dateTime' && Date.parse(limit) ? dateTime(Date.parse(limit)) : limit;
  });
  return visible(`${word(left_operand)}${t('：', ': ')}${word(operator)} ${limits.join(t('、', ', '))}`);
}

/** The text of a value, or undefined when it has parts to list. `currency` is that of bare amounts. */
export function fieldText(name: string, value: unknown, currency?: string): string | undefined {
  if (typeof value === 'boolean') return value ? t('是', 'Yes') : t('否', 'No');
  if (typeof value === 'object' && value) {
    if ('currency' in value && hasOnly(value, 'currency', 'amount')) return money(value as { currency: string });
    if ('left_operand' in value && hasOnly(value, 'left_operand', 'operator', 'right_operand', 'unit'))
      return constraintText(value as Constraint);
    return isText(value) ? text(value) : undefined;
  }
  const written = String(value ?? '');
  if (written === '0' && /^(acceptance_ms(_max)?|delivery_ms|owners_basis_points)$/.test(name))
    return t('按网络规则', 'As the network’s rules say');
  if (written.endsWith('_UNSPECIFIED') && ENUM_FIELD.test(name)) return '–';
  if (name === 'history_ms' && written === ALL_HISTORY) return t('全部', 'All');
  if (name === 'accrual_periodicity' && /^(R\/PT?[\d.]+[A-Z]|working-days)$/.test(written))
    return frequencyText(written);
  if (written === UNTIL_DECIDED && name.endsWith('_ms')) return t('至裁定时', 'Until it is decided');
  if (/^\d+$/.test(written)) {
    if (/term_ms(_max)?$|^(notice|delivery|added|history|period)_ms$|^acceptance_ms|^earlier_ms/.test(name))
      return duration(written);
    if (name.endsWith('_ms')) return dateTime(written);
    if (/(^|_)day$/.test(name) && written.length === 5) return dayText(Number(written));
    if (name.endsWith('basis_points')) return percent(written);
    if (currency && /^(amount|balance|deposit|drawn|escrow|issued|paid|price|refund|total|at_least)/.test(name))
      return money(written, currency);
  }
  return ENUM_FIELD.test(name) && /^\w+$/.test(written) ? word(written) : visible(written);
}

/** A receipt's facts as fields. Rules write money as "CNY 500" or "500 CNY", and a payee as "TAX X-TREASURY". */
export function factFields(facts: Fact[] = []): Record<string, unknown> {
  const fields = new Map<string, unknown[]>();
  for (const { name = '', value = '' } of facts) {
    const [amount, currency] = value.split(' ').sort();
    const isMoney =
      /^([A-Z]{3} \d+|\d+ [A-Z]{3})$/.test(value) && !/purpose|reason|reference|name|identifier/.test(name);
    const shown = isMoney ? { amount, currency } : value;
    const [part, organisation] = name.split(' ');
    const [key, item] = isParty('organisation', organisation) ? [part, { organisation, amount: shown }] : [name, shown];
    fields.set(key, [...(fields.get(key) ?? []), item]);
  }
  return Object.fromEntries([...fields].map(([name, items]) => [name, items.length > 1 ? items : items[0]]));
}

/** A form's field that the ledger counts in basis points. People read and enter per cent. */
export const isShare = ({ name, type }: { name: string; type?: string }) =>
  type === 'FIELD_NUMBER' && name.endsWith('basis_points');

export const fieldTitle = ({ name, title }: { name: string; title?: Text }) =>
  text(title).replace(/ in basis points|（万分比）/, '') || visible(name);
