// The one signature that puts a sole owner's file on sale. The node only says whose turn it is.
import {
  editionOperation,
  grantOperation,
  offerOperation,
  stageOperation,
  withFee,
  withVat,
  type Operation,
} from '@sanquan/client';
import { may, revision, t } from '../../../frame';
import {
  action,
  DAY_MS,
  primary,
  withReason,
  type Action,
  type Answers,
  type Field,
  type Form,
} from '../../../shared/forms/form';
import { historyField, subscriptionPlan } from '../../../shared/listings/plan-fields';
import { hasPublicListings, publicListing } from '../../../shared/listings/publicity';
import { myId } from '../../../shared/records/records';
import { audienceField } from '../../../shared/selling/audience';
import { loadArrangement } from '../../../shared/selling/delivery';
import { keepPlan, type Plan } from '../../../shared/selling/plan';
import { sealedConsent, sealingFields } from '../../../shared/selling/sealing';
import { planOf, termFields } from '../../../shared/selling/terms';
import {
  awaitsDesensitising,
  isMyTurn,
  isPartOfListing,
  isPlain,
  isPreparation,
  loadWay,
  saleState,
  type Way,
} from '../../../shared/selling/way';

/** A series' seller will want to add a yearly plan, and to have it renewed. */
const SERIES_TERMS_MS = 2 * 365 * DAY_MS;

interface Sale {
  way: Way;
  plan?: Plan;
  isSeries: boolean;
  hasEditions: boolean;
}

const plannedBy = (way: Way, name: string) =>
  way.steps.find(({ step }) => step === name)?.operation as Operation | undefined;

export function ownGrant(way: Way, plan?: Plan): Operation {
  const termMs = plan && !plan.series ? plan.termMs : Math.max(2 * (plan?.termMs ?? 0), SERIES_TERMS_MS);
  const { grant_right } = grantOperation(way, { termMs, seller: myId() });
  return { grant_right: { ...grant_right, constraints: plannedBy(way, 'grant')?.grant_right?.constraints } };
}

/** The node says what a product owes to its sources' owners, and which of their limits it passes on. */
function withSources(way: Way, listing: Operation, exchange: string): Operation {
  const { split, constraints } = plannedBy(way, 'offer')?.create_listing ?? {};
  if (!way.asset.derived || !split) return listing;
  const fee = { seller: myId(), exchange, fee: way.tariffs?.[exchange]?.files };
  return { create_listing: { ...listing.create_listing, constraints, split: withFee(split, fee) } };
}

function preparation(way: Way, plan?: Plan): Operation[] {
  const reason = t('文件按登记时的原样出售。', 'The file is sold as it was registered.');
  return way.steps
    .filter((step) => isPreparation(step) && step.state !== 'done')
    .map(({ step }) => (step === 'grant' ? ownGrant(way, plan) : stageOperation(way, step, reason)));
}

function offer({ way, hasEditions }: Sale, plan: Plan, { exchange = way.exchanges[0] }: Answers): Operation[] {
  const { series, termMs, isSealed: sealedOnly } = plan;
  const terms = {
    ...plan,
    seller: myId(),
    exchange,
    sealedOnly,
    plan: series && subscriptionPlan(termMs, series.historyMs),
  };
  return [
    ...(series?.first && !hasEditions ? [editionOperation(way.code, series.first)] : []),
    ...withVat(withSources(way, offerOperation(way, terms), exchange), plan.vat),
    ...(sealedOnly ? [sealedConsent(way.code)] : []),
    ...(way.asset.access === 'PUBLIC' && hasPublicListings.value ? [publicListing(way.code, plan.isPublic)] : []),
  ];
}

/** A grant and stages cannot be taken back, so none is proposed on a way that leads nowhere. */
function isDue(way: Way): boolean {
  const { tone, steps } = saleState(way);
  return tone === 'warn' && isPartOfListing(way, steps[0]);
}

/** The grant and the stages, followed by the listing, which must name that grant. */
function listingForm(sale: Sale, plan: Plan): Form {
  const { way } = sale;
  const first = preparation(way, plan);
  if (!first.length) return { operations: (answers) => offer(sale, plan, answers) };
  const before = way.steps.slice(
    0,
    way.steps.findIndex(({ step }) => step === 'offer'),
  );
  // A network may require a statement that can be made only after the stages.
  if (before.some((step) => step.state !== 'done' && !isPreparation(step))) return { operations: () => first };
  const grant_until_ms = first[0].grant_right?.valid_until_ms;
  const granted = (grant: string) => (grant_until_ms ? { ...way, grant, grant_until_ms: String(grant_until_ms) } : way);
  return {
    operations: () => first,
    sequel: (grant, answers) => offer({ ...sale, way: granted(grant) }, plan, answers),
  };
}

const exchangeFields = (way: Way): Field[] | undefined =>
  way.exchanges.length === 1 ? undefined : [{ name: 'exchange', kind: 'party', label: t('交易中心', 'Exchange') }];

/** Saves the terms for the company, and goes on to the signature if the offices are done. */
async function termsForm(sale: Sale): Promise<Form> {
  const [{ way, plan, isSeries }, { host }] = [sale, await loadArrangement()];
  const audience = { ...audienceField(), ...(plan?.isPublic === false && { initial: 'RESTRICTED_PUBLIC' }) };
  let listing: Form | undefined;
  return {
    fields: [
      ...termFields(plan),
      ...(isSeries ? [historyField(plan?.series?.historyMs)] : []),
      ...(isSeries || host ? [] : sealingFields(plan?.isSealed)),
      ...(way.asset.access === 'PUBLIC' && hasPublicListings.value ? [audience] : []),
      ...((isDue(way) && exchangeFields(way)) || []),
    ],
    async prepare(answers) {
      const changed = planOf(answers, plan?.series?.first);
      if (!changed) return;
      changed.desensitising = plan?.desensitising;
      const present = await loadWay(way.code, changed);
      // The company's earlier terms would outweigh those that only this browser has.
      if (!(await keepPlan(way.code, changed)) && plan && !plan.isLocal)
        throw new Error(t('新条件未能保存，请稍后重试。', 'The new terms could not be saved. Try again later.'));
      listing = isDue(way) && isDue(present) ? listingForm({ ...sale, way: present }, changed) : undefined;
      revision.value++;
    },
    operations: (answers) => listing?.operations(answers, []) ?? [],
    sequel: (grant, answers) => listing?.sequel?.(grant, answers) ?? [],
  };
}

/** None once there is a listing, and for data that needs more than a plan can say. */
export function listingMoves(sale: Sale): Action[] {
  const { way, plan } = sale;
  if (!isPlain(way) || !way.steps.some(({ step, state }) => step === 'offer' && state !== 'done')) return [];
  const [label, open] = [t('签署上架', 'Put it on sale'), () => termsForm(sale)];
  if (!plan) return [isDue(way) ? primary(label, open) : action(t('填写价格', 'Set the price'), open)];
  // Terms that may have been refused are shown for correction first.
  if (way.last_listing && isDue(way)) return [primary(label, open)];
  const sign = primary(label, () => ({ ...listingForm(sale, plan), fields: exchangeFields(way) }));
  return [...(isDue(way) ? [sign] : []), action(t('修改条件', 'Change the terms'), open)];
}

/** The rules start a reviewer's deadline only after the stages. A seller whose office stays silent needs to sign them early. */
export function urgingMoves({ way, plan }: Sale): Action[] {
  const isReady = way.steps.some((step) => isPreparation(step) && isMyTurn(step));
  if (!isPlain(way) || !isReady || awaitsDesensitising(way) || saleState(way).name !== 'review') return [];
  const note = t(
    '通常只需等待。若主管部门迟迟未办，可多签署一次，使其办理期限开始计算（以本网络设有期限为前提）。',
    'Usually you only need to wait. If the office stays silent, one more signature starts any deadline that this network sets for it.',
  );
  return [
    action(t('催办', 'Start the office’s deadline'), () => ({
      note,
      fields: [],
      operations: () => preparation(way, plan),
    })),
  ];
}

/** For a product that was registered by mistake. The ledger lets owners cancel only what is certified. */
export function cancellingMoves({ way }: Sale): Action[] {
  const { certificate, status } = way.asset;
  const isUnsold = !way.listing && !way.last_listing && way.owners.join() === myId();
  if (!isUnsold || !certificate || status === 'ASSET_CANCELLED' || !may('administer')) return [];
  const note = t(
    '注销后不能恢复。如要出售正确的文件，请新建产品。',
    'This cannot be undone. To sell the right file, make a new product.',
  );
  return [
    action(t('注销该产品', 'Cancel this product'), () =>
      withReason((reason) => ({ change_asset_status: { asset: way.code, change: 'CANCEL', reason } }), note),
    ),
  ];
}
