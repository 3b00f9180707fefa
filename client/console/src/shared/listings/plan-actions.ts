// What a seller does with a product that is on sale: more plans, another price, more time and private offers.
import { type api, planOperation, type decoded, type wire, type Having } from '@sanquan/client';
import {
  count,
  date,
  duration,
  get,
  ledgerTime,
  link,
  money,
  parseMoney,
  planKey,
  planName,
  t,
  transact,
} from '../../frame';
import { action, DAY_MS, daysField, daysMs, inDays, makeReference, sumAnswer, sumField } from '../forms/form';
import type { Action, Field, Form } from '../forms/form';
import { loadListing, loadRecord, myId, type Listing } from '../records/records';
import type { About } from './offers';
import { historyField, usualPlanName } from './plan-fields';
import { withTariff } from './plan-tariff';
import { setVat } from './vat';

export type Model = Listing & { about: About };

const YEAR_MS = 365 * DAY_MS;
// A licence begins when its order is settled, and must end within the seller's right.
const SETTLING_MS = 60 * DAY_MS;
const PLAN_NAME_BYTES_MAX = 64;

const loadRight = ({ terms }: Model) => loadRecord<api.GrantRecord>(`grant/${terms.grant}`);
const currencyOf = ({ terms }: Model) => terms.price?.currency ?? 'CNY';
const withPlan = (operation: { create_listing: wire.CreateListing }, plan: wire.Plan): wire.Operation => ({
  create_listing: { ...operation.create_listing, plan: { ...operation.create_listing.plan, ...plan } },
});

/** A year from now, or the last day on which a licence of this term can safely be sold. */
function offerEndMs(rightEndsMs: number, termMs: number): number {
  const now = ledgerTime();
  const spare = Math.max(rightEndsMs - now - termMs, 0);
  return now + Math.min(YEAR_MS, spare - Math.min(Math.floor(spare / 2), SETTLING_MS));
}

function termField(initial: number, rightEndsMs: number): Field {
  const field = daysField('term', t('买方使用期', 'Licence term'), initial);
  const tooLong = t(
    `贵方的经营权至 ${date(rightEndsMs)}，许可须在此之前结束。请先延长挂牌。`,
    `A licence must end before your right to sell does, on ${date(rightEndsMs)}. Extend the offer first.`,
  );
  const outlasts = (days: string) => ledgerTime() + daysMs(days) >= rightEndsMs;
  return { ...field, check: (days) => field.check?.(days) || (outlasts(days) && tooLong) };
}

function nameField(taken: string[]): Field {
  function check(written: string) {
    if (new TextEncoder().encode(written).length > PLAN_NAME_BYTES_MAX) return t('名称过长。', 'It is too long.');
    return (
      taken.includes(planKey(written)) &&
      t('已有同名套餐。请另取名称，或修改该套餐的价格。', 'A plan has this name. Choose another, or change its price.')
    );
  }
  return { name: 'name', label: t('套餐名称', 'Name of the plan'), check };
}

/** A subscription must bring its editions without a count, a fee or a seal. */
const maySubscribe = ({ about, calls, terms }: Model) =>
  Boolean(about.series?.approved) &&
  !calls &&
  !about.sealed_required &&
  !terms.constraints.some(({ left_operand }) => ['count', 'payAmount'].includes(left_operand));

const furtherPlan = (model: Model, taken: string[], trial: boolean) =>
  action(trial ? t('新增试用', 'Add a trial') : t('新增套餐', 'Add a plan'), async () => {
    const [reference, currency, subscription] = [makeReference(), currencyOf(model), maySubscribe(model)];
    const rightEndsMs = Number((await loadRight(model)).valid_until_ms);
    const days = trial ? 7 : ([365, 30].find((one) => !taken.includes(usualPlanName(one * DAY_MS) ?? '')) ?? 90);
    const name = trial ? 'trial' : usualPlanName(days * DAY_MS);
    const free = { optional: true, hint: t('留空则免费。', 'Without a price, it is free.') };
    const once = t('每个买方只能试用一次。', 'Each buyer gets one trial. ');
    return withTariff(model, {
      note:
        (trial ? once : '') +
        t(
          '其他条款与本套餐相同。交易中心核准后上架，现有套餐不受影响。',
          'The other terms are those of this plan. It goes on sale once the exchange approves it, beside your other plans.',
        ),
      fields: [
        { ...nameField(taken), initial: planName({ name }) },
        { ...sumField(currency), ...(trial && free) },
        termField(days, rightEndsMs),
        ...(subscription ? [historyField(trial ? '0' : model.about.plan?.history_ms)] : []),
      ],
      operations({ name, price, term, history = '0' }) {
        const termMs = daysMs(term);
        const plan = { name: planKey(name), trial, subscription, replaces: false, reference };
        const terms = { price: parseMoney(price, currency), termMs, untilMs: offerEndMs(rightEndsMs, termMs) };
        return [withPlan(planOperation(model, { ...plan, ...terms }), { history_ms: history })];
      },
    });
  });

/** What a change of terms means for those who have paid, and for those who were promised a price. */
export function changeNote(customers = 0): string {
  const running = t(
    `${count(customers)} 家客户的许可不受影响，续订时适用新条件。`,
    customers === 1
      ? 'One customer’s licence runs on unchanged, and renews on the new terms. '
      : `The licences of ${count(customers)} customers run on unchanged, and renew on the new terms. `,
  );
  return (
    (customers ? running : t('目前没有生效中的许可。', 'No licence is running. ')) +
    t(
      '交易中心核准前仍按原条件出售；核准后，旧链接指向新挂牌，议定价和专属报价失效。',
      'The present terms stay on sale until the exchange approves. Then old links lead to the new ones, and agreed prices and private offers lapse.',
    )
  );
}

const sameTerms = ({ terms }: Model) => ({ price: terms.price, termMs: Number(terms.licence_term_ms), replaces: true });

const changePrice = (model: Model) =>
  action(t('修改价格', 'Change the price'), () => {
    const [reference, currency] = [makeReference(), currencyOf(model)];
    const field = sumField(currency, t('新价格', 'New price'));
    const isSame = (answer: string) => parseMoney(answer, currency)?.amount === model.terms.price?.amount;
    const check = (answer: string) => (isSame(answer) ? t('价格未变。', 'That is the present price.') : false);
    return withTariff(model, {
      note: changeNote(model.about.customers),
      fields: [
        {
          ...field,
          initial: sumAnswer(model.terms.price),
          check: (one) => check(one) || (field.check?.(one) ?? false),
        },
      ],
      operations: ({ price }) => [
        planOperation(model, { ...sameTerms(model), price: parseMoney(price, currency), reference }),
      ],
    });
  });

/** A sole owner signs a longer right for itself. Anybody else must ask the owners. */
async function longerRight(model: Model, right: api.GrantRecord, untilMs: number): Promise<string | undefined> {
  const { owners } = (await get<api.Asset>(`/v1/assets/${right.asset}`)).asset;
  if (owners.some(({ organisation }) => organisation !== myId()))
    throw new Error(
      t(
        `贵方的经营权至 ${date(right.valid_until_ms)}。请所有权人重新授权，再新增挂牌。`,
        `Your right to sell ends on ${date(right.valid_until_ms)}. Ask the owners for a longer one, and add a listing under it.`,
      ),
    );
  const term = { valid_from_ms: String(ledgerTime() - 60_000), valid_until_ms: String(untilMs) };
  const grant_right = { asset: model.terms.asset, holder: myId(), right: right.right, actions: right.actions, ...term };
  return (await transact([{ grant_right }]))?.results[0].subject;
}

/** Puts the same terms on offer for another year, with room for a renewal on its last day. */
export const extendOffer = (listing: string) =>
  action(t('延长挂牌', 'Extend the offer'), async (): Promise<Form | void> => {
    const { about } = await get<Having<api.ListingAnswer, 'about'>>(`/v1/market/listings/${listing}`);
    const model = { ...(await loadListing(listing)), about };
    const [right, same, untilMs] = [await loadRight(model), sameTerms(model), ledgerTime() + YEAR_MS];
    const neededMs = untilMs + 2 * same.termMs + SETTLING_MS;
    const roomMs = about.series?.live ? 2 * YEAR_MS : YEAR_MS;
    const grant =
      Number(right.valid_until_ms) >= neededMs ? model.terms.grant : await longerRight(model, right, neededMs + roomMs);
    if (!grant) return;
    const { create_listing } = planOperation(model, { ...same, untilMs, reference: makeReference() });
    return withTariff(model, { operations: () => [{ create_listing: { ...create_listing, grant } }] });
  });

const privateOffer = (model: Model, listed: decoded.Money) =>
  action(t('专属报价', 'Make a private offer'), () => {
    const [reference, term] = [makeReference(), duration(model.terms.licence_term_ms)];
    return {
      note: t(
        `挂牌价为 ${money(listed)}，使用期 ${term}。买方可按更低的价格购买或续订一次。`,
        `The listed price is ${money(listed)} for ${term}. One buyer may buy or renew once for less.`,
      ),
      fields: [
        { name: 'buyer', kind: 'party', label: t('买方', 'Buyer'), wide: true },
        sumField(listed.currency, undefined, String(BigInt(listed.amount) - 1n)),
        daysField('days', t('报价有效期', 'Open for'), 14, 365),
      ],
      next: link('products', 'offers'),
      operations: ({ buyer, price, days }) => [
        {
          make_private_offer: {
            reference,
            listing: model.id,
            buyer,
            price: parseMoney(price, listed.currency),
            valid_until_ms: inDays(days),
          },
        },
      ],
    };
  });

/** `plans` are all that the seller offers of the asset, or has asked to. */
export function planActions(model: Model, plans: { about: About }[]): Action[] {
  const { status, terms, about } = model;
  if (!['LISTED', 'PAUSED'].includes(status)) return [];
  const taken = plans.map((one) => one.about.plan?.name ?? '');
  // A new plan takes its split from this one, so a free plan cannot be its model.
  const isModel = terms.price && !about.plan?.trial;
  const hasTrial = plans.some((one) => one.about.plan?.trial);
  return [
    terms.price && changePrice(model),
    isModel && furtherPlan(model, taken, false),
    isModel && !hasTrial && furtherPlan(model, taken, true),
    terms.price && model.effective_status === 'LISTED' && privateOffer(model, terms.price),
    (terms.price || !model.about.plan?.trial) && setVat(model.id),
    extendOffer(model.id),
  ].filter((one) => !!one);
}
