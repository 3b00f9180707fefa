// The question whether data keeps coming, and how often.
import type { wire } from '@sanquan/client';
import { FREQUENCIES, hasRules4, hasRules5, t, updatesText, WORKING_DAYS } from '../../frame';
import type { Field } from '../forms/form';

const ONCE = 'once';
const IRREGULAR = 'irregular';

export const frequencyField = (): Field => ({
  name: 'updates',
  wide: true,
  label: t('更新频率', 'Updates'),
  choices: [
    ...[...FREQUENCIES.keys()]
      .filter((value) => value !== WORKING_DAYS || hasRules5())
      .map((value) => ({ value, label: updatesText(value) })),
    { value: IRREGULAR, label: updatesText() },
  ],
  initial: 'R/P1D',
  hint: t(
    '连续更新的系列只需审批一次，按订阅出售。买方能看到各版是否按期发布。',
    'A series is approved once, and sold as a subscription. Buyers see whether its editions come on time.',
  ),
});

export function updatesFields(): Field[] {
  const { choices = [], ...field } = frequencyField();
  const once = { value: ONCE, label: t('不更新，仅此一份文件', 'None: this one file') };
  return hasRules4() ? [{ ...field, choices: [once, ...choices], initial: ONCE }] : [];
}

export const isSeries = (updates?: string) => Boolean(updates) && updates !== ONCE;

export const updatesOf = (updates?: string): wire.Dataset =>
  isSeries(updates) ? { real_time: true, accrual_periodicity: updates === IRREGULAR ? undefined : updates } : {};
