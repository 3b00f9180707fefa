// The rule parameters of ledger/model/parameters.def in words, and their values in force.
import type { api, decoded, RecordsOf } from '@sanquan/client';
import { count, duration, money, percent } from './format';
import { t, visible, word } from './language';
import { get } from './ledger';
import { PARAMETER_TITLES } from './parameter-titles';
import { status } from './state';

export const POLICY_PARAMETER = 'policy.yunnan';
const LEVELS = ['GENERAL', 'IMPORTANT', 'CORE'];

export function parameterTitle(name: string): string {
  const title = PARAMETER_TITLES.get(name);
  return title ? t(...title) : visible(name);
}

/** Names end in their unit. */
export function parameterUnit(name: string): 'time' | 'share' | 'money' | 'periods' | 'switch' | 'level' | 'number' {
  if (/[._]ms(_max|_min)?$/.test(name)) return 'time';
  if (name.endsWith('basis_points')) return 'share';
  if (name.endsWith('_fen')) return 'money';
  if (name.endsWith('_periods')) return 'periods';
  if (name.endsWith('_level')) return 'level';
  return /^policy\.|_(required|cosigned|evidence|operation)$/.test(name) ? 'switch' : 'number';
}

/** A period is a second on a demo ledger, and a working day on any other. */
export const periodName = () => (status.value?.profile === 'demo' ? t('秒', 'seconds') : t('个工作日', 'working days'));

export function parameterValue(name: string, value: string | number): string {
  return {
    time: () => duration(value),
    share: () => percent(value),
    money: () => money(value),
    periods: () => `${count(value)} ${Number(value) === 1 ? periodName().replace(/s$/, '') : periodName()}`,
    switch: () => (Number(value) ? t('是', 'yes') : t('否', 'no')),
    level: () => word(LEVELS[Number(value) - 1] ?? String(value)),
    number: () => count(value),
  }[parameterUnit(name)]();
}

/** The value that the next block applies. */
export async function loadParameter(name: string) {
  type Answer = RecordsOf<api.ParameterRecord>;
  const { records, stamp } = await get<Answer>('/v1/records', { key: `parameter/${name}` });
  const hasBegun = (version: decoded.ParameterVersion) => Number(version.activation_height) <= Number(stamp.height) + 1;
  return Number(records[0].record.versions.findLast(hasBegun)?.value);
}
