// The signatures that a sole owner's plan leads to. The node only says whose turn it is.
import {
  editionOperation,
  grantOperation,
  nextSaleStep,
  offerOperation,
  stageOperation,
  withVat,
  type Operation,
} from '@sanquan/client';
import { t } from '../../frame';
import { DAY_MS, primary, type Action, type Field } from '../forms/form';
import { subscriptionPlan } from '../listings/plan-fields';
import { hasPublicListings, publicListing } from '../listings/publicity';
import { myId } from '../records/records';
import type { Plan } from './plan';
import { sealedConsent } from './sealing';
import type { Step, Way } from './way';

const STAGES = ['license', 'aggregate', 'process'];
/** A series' seller will want to add a yearly plan, and to have it renewed. */
const SERIES_TERMS_MS = 2 * 365 * DAY_MS;

export interface Move {
  /** The step that it takes first. */
  step: string;
  action: Action;
}

function offer(way: Way, plan: Plan, hasEditions: boolean): Action {
  const { series, termMs } = plan;
  const exchangeField: Field = { name: 'exchange', kind: 'party', label: t('交易中心', 'Exchange') };
  return primary(t('挂牌', 'Sign the listing'), () => ({
    fields: way.exchanges.length === 1 ? undefined : [exchangeField],
    operations: ({ exchange = way.exchanges[0] }) => [
      ...(series && !hasEditions ? [editionOperation(way.code, series.first)] : []),
      ...withVat(
        offerOperation(way, {
          ...plan,
          seller: myId(),
          exchange,
          sealedOnly: plan.isSealed,
          plan: series && subscriptionPlan(termMs, series.historyMs),
        }),
        plan.vat,
      ),
      ...(plan.isSealed ? [sealedConsent(way.code)] : []),
      ...(plan.isPublic && hasPublicListings.value ? [publicListing(way.code, true)] : []),
    ],
  }));
}

function preparation(way: Way, plan: Plan, needsGrant: boolean): Action {
  const reason = t('文件按登记时的原样出售。', 'The file is sold as it was registered.');
  const termMs = plan.series ? Math.max(2 * plan.termMs, SERIES_TERMS_MS) : plan.termMs;
  const operations: Operation[] = [
    ...(needsGrant ? [grantOperation(way, { termMs, seller: myId() })] : []),
    ...way.steps
      .filter(({ step, state }) => STAGES.includes(step) && state !== 'done')
      .map(({ step }) => stageOperation(way, step, reason)),
  ];
  return primary(t('按原样自行出售', 'Sell it yourself, as it is'), () => ({ operations: () => operations }));
}

const isPlain = (way: Way) => way.owners.join() === myId() && way.asset.source_class === 'ENTERPRISE_DATA';

/** One signature takes the grant and all stages of a file that is sold as it is, so they are shown as one step. */
export function shownSteps(way: Way, plan?: Plan): Step[] {
  const folded = way.steps.filter(({ step }) => step === 'grant' || STAGES.includes(step));
  const open = folded.find(({ state }) => state !== 'done');
  if (!isPlain(way) || (open && !plan) || folded.some(({ state }) => state === 'blocked')) return way.steps;
  const kept = open ?? folded.at(-1);
  const title = plan
    ? { zh: '确认按原样出售', en: 'Confirm the sale as it is' }
    : { zh: '出售准备', en: 'Prepare the sale' };
  const sentence = {
    zh: '贵方确认自行出售登记的文件。',
    en: 'You confirm that you sell the registered file yourself.',
  };
  return way.steps
    .filter((step) => step === kept || !folded.includes(step))
    .map((step) => (step === kept ? { ...step, title, sentence } : step));
}

/** Nothing while others must act, and for data that needs more than a plan can say. */
export function nextMove(way: Way, plan?: Plan, hasEditions = false): Move | undefined {
  const { step, blocked } = nextSaleStep(way);
  // Grants and stages cannot be taken back, so none is proposed on a way that leads nowhere.
  if (!plan || !isPlain(way) || !step || blocked) return undefined;
  return { step, action: step === 'offer' ? offer(way, plan, hasEditions) : preparation(way, plan, step === 'grant') };
}
