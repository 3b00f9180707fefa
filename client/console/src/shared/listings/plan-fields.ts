// The questions about a plan, and the plan that their answers make.
import { planTerms, type wire } from '@sanquan/client';
import { ALL_HISTORY, duration, t } from '../../frame';
import { DAY_MS, type Field } from '../forms/form';

const USUAL_HISTORY_DAYS = [30, 90, 365];
const NAMES_BY_DAYS: Record<number, string | undefined> = { 7: 'week', 30: 'month', 90: 'quarter', 365: 'year' };

export function historyField(initial = '0'): Field {
  const lengths = new Set([...USUAL_HISTORY_DAYS.map((days) => String(days * DAY_MS)), initial]);
  const labelOf = (ms: string) => t(`下单前 ${duration(ms)}的各版`, `Those of the ${duration(ms)} before the order`);
  return {
    name: 'history',
    label: t('所含历史版次', 'Earlier editions'),
    choices: [
      { value: '0', label: t('仅最新一版', 'Only the newest') },
      ...[...lengths]
        .filter((ms) => ms !== '0' && ms !== ALL_HISTORY)
        .map((value) => ({ value, label: labelOf(value) })),
      { value: ALL_HISTORY, label: t('全部', 'All') },
    ],
    initial,
  };
}

/** A usual term names its plan. */
export const usualPlanName = (termMs: number) => NAMES_BY_DAYS[termMs / DAY_MS];

export const subscriptionPlan = (termMs: number, historyMs = '0'): wire.Plan => ({
  ...planTerms({ name: usualPlanName(termMs), subscription: true }),
  history_ms: historyMs,
});
