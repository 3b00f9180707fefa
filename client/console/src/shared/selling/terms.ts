// The questions about a sale's terms, and the plan that their answers make.
import type { EditionFile } from '@sanquan/client';
import { h } from 'vue';
import { parseMoney, t } from '../../frame';
import { DAY_MS, daysField, daysMs, sumAnswer, sumField, type Answers, type Field } from '../forms/form';
import TariffNotice from '../listings/TariffNotice.vue';
import { statedVat, vatFields } from '../listings/vat';
import type { Plan } from './plan';

/** The seller's own grant must outlast the term, and usually lasts ten years at most. */
const TERM_DAYS_MAX = 3600;

export const termFields = (plan?: Plan): Field[] => [
  {
    ...sumField('CNY'),
    initial: sumAnswer(plan?.price),
    view: ({ price }) => h(TariffNotice, { price: parseMoney(price) }),
  },
  daysField('term', t('买方使用期', 'Licence term'), plan ? plan.termMs / DAY_MS : 90, TERM_DAYS_MAX),
  ...vatFields(plan?.vat),
];

/** Nothing without a price. An answer about earlier editions makes it a subscription, whose `first` edition may be known. */
export function planOf(answers: Answers, first?: EditionFile): Plan | undefined {
  const price = parseMoney(answers.price);
  if (!price) return undefined;
  return {
    price,
    vat: statedVat(answers),
    termMs: daysMs(answers.term),
    isPublic: answers.access === 'PUBLIC',
    isSealed: answers.sealing === 'sealed',
    series: answers.history ? { historyMs: answers.history, first } : undefined,
  };
}
