// A product that is made from other data. The node says what it inherits, what it owes and which papers it lacks.
import type { api, wire } from '@sanquan/client';
import { explain, get, money, parseMoney, t } from '../../../frame';
import { fingerprint } from '../../../frame/fingerprint';
import { answersTo, daysMs, type Answers } from '../../../shared/forms/form';
import { registration, type Registrant } from '../../../shared/registration/registration';

export const isDesensitised = ({ desensitised }: Answers) => desensitised === 'yes';

/** A price or a term that is still being typed is left out. */
export function previewQuery(answers: Answers) {
  const price = parseMoney(answers.price);
  return {
    from: [...new Set(answersTo(answers, 'source'))].join(),
    price: price && Number(price.amount) ? `${price.amount}:${price.currency}` : undefined,
    term_ms: daysMs(answers.term) > 0 ? daysMs(answers.term) : undefined,
    provider: (isDesensitised(answers) && answers.provider) || undefined,
  };
}

export const loadPreview = (query: ReturnType<typeof previewQuery>) =>
  get<api.ProductPreview>('/v1/products/preview', query);

export function obstaclesIn({ steps, minimum_price, source_class }: api.ProductPreview, answers: Answers): string[] {
  const codes = new Set(steps.filter(({ state }) => state === 'blocked').map(({ refusal }) => refusal?.code ?? ''));
  const found = [...codes].map((code) =>
    code === 'BELOW_LEAST_PRICE' && minimum_price
      ? t(
          `提供方要求售价不低于 ${money(minimum_price)}。`,
          `The owners ask for a price of at least ${money(minimum_price)}.`,
        )
      : explain(code),
  );
  if (source_class === 'PERSONAL_DATA' && !isDesensitised(answers))
    found.push(
      t('来源含个人数据，须由脱敏机构脱敏。', 'A source is personal data, so a provider must desensitise the product.'),
    );
  return found;
}

export function productRegistration(
  registrant: Registrant,
  preview: api.ProductPreview,
  answers: Answers,
): wire.Operation {
  const { sector, level, access, source_class, inputs } = preview;
  // The file becomes the content only by the provider's signature. Until then, this digest stands for the unmasked data.
  const content = isDesensitised(answers) ? fingerprint(JSON.stringify([inputs, answers.content])) : answers.content;
  const { register_asset: output } = registration(registrant, {
    ...answers,
    sector,
    level,
    access,
    source_class,
    content,
  });
  return { aggregate_assets: { output, inputs } };
}
