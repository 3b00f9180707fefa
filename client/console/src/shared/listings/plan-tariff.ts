// New terms are a new listing, so they pay the exchange's present tariff instead of their model's fee. They keep its VAT.
import { readVat, withVat } from '@sanquan/client';
import { h, ref } from 'vue';
import { parseMoney } from '../../frame';
import type { Form } from '../forms/form';
import type { Listing } from '../records/records';
import type { About } from './offers';
import { loadTariffs, underTariff } from './tariff';
import TariffNotice from './TariffNotice.vue';

/** The form, with the fee in its listings and, as the seller types a price, above its questions. */
export async function withTariff({ terms, calls, about }: Listing & { about: About }, form: Form): Promise<Form> {
  const tariffs = await loadTariffs();
  const typed = ref(form.fields?.find(({ name }) => name === 'price')?.initial ?? '');
  const changed = (answer: string) => void (typed.value = answer);
  const price = () => parseMoney(typed.value, terms.price?.currency);
  return {
    ...form,
    fields: form.fields?.map((field) => (field.name === 'price' ? { ...field, changed } : field)),
    view: form.fields && (() => h(TariffNotice, { exchange: terms.exchange, calls: Boolean(calls), price: price() })),
    operations: (answers, shares) =>
      form.operations(answers, shares).flatMap((one) => withVat(underTariff(one, tariffs), readVat(about.vat))),
  };
}
