// Puts the facts of a receipt into words. Receipts are hashed, so the rules write them for programs.
import { words } from 'virtual:vocabulary';
import { ASSET_CODE, isParty } from './fields';
import { count, dateTime, duration, money, percent } from './format';
import { language, t, visible, word } from './language';
import { powerName, POWERS } from './powers';
import type { Fact } from './signing/transact';

/** `field` asks FieldValue for the name of a party or an asset. */
export interface FactLine {
  label: string;
  value: string;
  field?: 'organisation' | 'asset' | 'reason';
}

// The requirement's title and the links to its forms stand for these.
const FOR_EXPERTS =
  /^(command|when|needs|version|requirement|currency|rule|field|why|example|weight.*|owners_consent|authority_decides)$/;
const WRITTEN = /^(reason|purpose|name|label)$/;
const UTC_TIME = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;
const BOUND = /^(.*?)[_ ]?(at[_ ]most|at[_ ]least|at_earliest|above|below|before|after)(?:_ms)?$/;

const isKnown = (name: string) => language.value === 'en' || words.has(name) || word(name) !== name;

function labelOf(name: string, isTime: boolean): string | undefined {
  const [, stem = '', ending] = BOUND.exec(name) ?? [];
  const bounds: Record<string, string> = {
    most: isTime ? t('最迟', 'at the latest') : t('不超过', 'at most'),
    least: isTime ? t('最早', 'at the earliest') : t('不少于', 'at least'),
    earliest: t('最早', 'at the earliest'),
  };
  const bound = bounds[ending?.slice(3) ?? ''];
  if (/^(now|block_time)/.test(name)) return ending ? t('须等到', 'Wait until') : t('当前时间', 'Now');
  if (bound && !stem) return bound.charAt(0).toUpperCase() + bound.slice(1);
  if (bound) return isKnown(stem) ? `${word(stem)}${t('', ' ')}${bound}` : undefined;
  const plain = name.replace(/_?basis_points/, '') || name;
  return isKnown(plain) ? word(plain).replace('.', ' ') : undefined;
}

function numberText(name: string, value: string, currency?: string): string | undefined {
  if (name.includes('basis_points') || /^(split\.sum|shares_sum)$/.test(name)) return percent(value);
  if (/_ms(_|$)/.test(name)) return /until|time/.test(name) ? dateTime(value) : duration(value);
  if (
    !/^(amount|balance|daily_sum|escrow|issued|left_today|paid|price|refund|total)/.test(name) &&
    !(currency && name === 'at_least')
  )
    return count(value);
  return currency && money(value, currency);
}

function valueText(name: string, value: string, currency?: string): string | undefined {
  if (/^powers?$/.test(name))
    return POWERS.filter((power) => value.includes(power))
      .map(powerName)
      .join(name === 'power' ? t('或', ' or ') : t('、', ', '));
  const [amount, code] = value.split(' ').sort();
  if (/^([A-Z]{3} \d+|\d+ [A-Z]{3})$/.test(value)) return money(amount, code);
  if (UTC_TIME.test(value)) return dateTime(Date.parse(value));
  if (/^\d+$/.test(value))
    return value.length < 32 && !/region|operation$/.test(name) ? numberText(name, value, currency) : undefined;
  if (value === 'yes' || value === 'no') return value === 'yes' ? t('是', 'Yes') : t('否', 'No');
  const names = value.split(', ');
  if (names.every((one) => /^([A-Z_]+|[a-z_-]+)$/.test(one) && isKnown(one)))
    return names.map(word).join(t('、', ', '));
  // The rules' own prose is English.
  return language.value === 'en' && /^[a-z][a-z ,'-]+$/.test(value) ? visible(value) : undefined;
}

export const factValue = (facts: Fact[] | undefined, wanted: string) =>
  facts?.find(({ name }) => name === wanted)?.value;

/** Leaves out what has no words, which an expert finds among the bare facts. */
export function factLines(facts: Fact[] = [], currency = factValue(facts, 'currency')): FactLine[] {
  return facts.flatMap(({ name = '', value = '' }): FactLine | [] => {
    const label = !FOR_EXPERTS.test(name) && !/ [0-9A-Z]/.test(name) && labelOf(name, UTC_TIME.test(value));
    if (!label || !value) return [];
    if (WRITTEN.test(name)) return { label, value, field: 'reason' };
    const id = value.replace(/^(asset|organisation)\//, '');
    if (ASSET_CODE.test(id)) return { label, value: id, field: 'asset' };
    if (isParty('organisation', id) && !/^(amount|balance|price|total|at_)/.test(name))
      return { label, value: id, field: 'organisation' };
    const shown = valueText(name, value, currency);
    return shown ? { label, value: shown } : [];
  });
}
