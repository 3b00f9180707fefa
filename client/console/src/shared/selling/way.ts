// The node's answer about an asset's way from its registration to a sale, and the three states that a seller sees.
import type { api, RawSale } from '@sanquan/client';
import { get, t, text } from '../../frame';
import { withoutJargon } from '../../frame/prose';
import { myId } from '../records/records';
import type { Plan } from './plan';

export type Step = api.SaleStep;

/** The answer of /v1/assets/{code}/steps. */
export type Way = RawSale;

export const loadWay = (code: string, plan?: Plan, provider = plan?.desensitising?.provider) =>
  get<Way>(`/v1/assets/${encodeURIComponent(code)}/steps`, {
    ...(plan && { price: `${plan.price.amount}:${plan.price.currency}`, term_ms: plan.termMs }),
    provider,
  });

export const stepTitle = (step: Step) => withoutJargon(text(step.title));
export const isMyTurn = (step: Step) => step.state === 'ready' && step.by.includes(myId());
const sellsAlone = (way: Way) => way.owners.join() === myId() && way.seller === myId();
export const isSoleSeller = (way: Way) => sellsAlone(way) && !way.asset.derived;
/** The reader sells its own file or product unchanged, so the grant and the stages need no decision. */
export const isPlain = (way: Way) =>
  !way.provision &&
  !way.api_routes?.length &&
  sellsAlone(way) &&
  (way.asset.derived || way.asset.source_class === 'ENTERPRISE_DATA');
export const isPreparation = ({ step }: Step) => ['grant', 'license', 'aggregate', 'process'].includes(step);
/** One signature takes all these steps. */
export const isPartOfListing = (way: Way, step: Step) =>
  isPlain(way) && !awaitsDesensitising(way) && (isPreparation(step) || step.step === 'offer');
/** The same for data without a price. Personal data must really be processed. */
export const isPartOfProvision = (way: Way, step: Step) =>
  Boolean(way.provision) &&
  (['officer', 'consent', 'share', 'entrust'].includes(step.step) ||
    (isPreparation(step) && !(step.step === 'process' && way.asset.source_class === 'PERSONAL_DATA')));

/** A consent could be signed before the certificate, but the owner would then have to sign twice. */
export const readyProvisionStep = (way: Way) =>
  way.provision?.entrusting && !way.asset.certificate
    ? undefined
    : way.steps.find((step) => isPartOfProvision(way, step) && isMyTurn(step));

/** The registered fingerprint is not yet that of the file which will be sold. */
export const awaitsDesensitising = (way: Way) =>
  way.steps.some(({ step, state }) => ['ask-provider', 'desensitise'].includes(step) && state !== 'done');

export const endedListingText = () =>
  t(
    '上一次挂牌已被驳回或已结束。请先查看原因，核对条件后重新签署。',
    'The last listing was refused or has ended. See why, check the terms and sign again.',
  );

export interface SaleState {
  name: 'review' | 'on-sale' | 'provided' | 'entrusted' | 'lapsed' | 'withdrawn' | 'to-do';
  title: string;
  tone: 'info' | 'good' | 'warn' | 'bad';
  /** What blocks the sale and what the reader can do, or else what it waits for. */
  steps: Step[];
}

function entrustingState(way: Way, due: Step[]): SaleState {
  const joint = readyProvisionStep(way);
  if (joint)
    return { name: 'to-do', title: t('待办：签署授权', 'To do: sign to entrust it'), tone: 'warn', steps: [joint] };
  const steps = due.filter((step) => !isPartOfProvision(way, step));
  if (way.provision?.entrusting?.status !== 'entrusted')
    return { name: 'review', title: t('审核中', 'In review'), tone: 'info', steps };
  if (way.steps.some(({ step, state }) => step === 'serve' && state !== 'done'))
    return { name: 'to-do', title: t('待办：安排交付', 'To do: arrange the delivery'), tone: 'warn', steps };
  return { name: 'entrusted', title: t('已授权运营', 'Entrusted'), tone: 'good', steps };
}

export function saleState(way: Way): SaleState {
  // The node knows only whether an address is published. The card Delivery tries it.
  const due = way.steps.filter(({ state, step }) => ['ready', 'waiting'].includes(state) && step !== 'serve');
  const earlier = due.filter((step) => !isPartOfListing(way, step));
  // Raw public data cannot be delivered, and the steps that mend this must stay in view.
  const blocked = way.steps.filter(({ state, step }) => state === 'blocked' && step !== 'serve');
  const lapse = way.steps.filter(({ step }) => step === 'entrust-again');
  if (lapse.length)
    return { name: 'lapsed', title: t('授权已失效', 'The entrusting has lapsed'), tone: 'warn', steps: lapse };
  if (blocked.length === 1 && blocked[0].refusal?.code === 'PROVISION_ENDED')
    return {
      name: 'withdrawn',
      title: t('已撤回', 'Withdrawn'),
      tone: 'info',
      steps: [...blocked, ...earlier.filter(isMyTurn)],
    };
  if (blocked.length)
    return {
      name: 'to-do',
      title: t('待办：排除障碍', 'To do: clear an obstacle'),
      tone: 'bad',
      steps: [...blocked, ...earlier.filter(isMyTurn)],
    };
  if (way.provision?.entrusting) return entrustingState(way, due);
  if (way.provision && way.obtainable && !due.length)
    return { name: 'provided', title: t('提供中', 'Provided'), tone: 'good', steps: [] };
  if (way.provision?.in_force && !due.length)
    return { name: 'to-do', title: t('待办：安排交付', 'To do: arrange the delivery'), tone: 'warn', steps: [] };
  const joint = readyProvisionStep(way);
  if (joint)
    return { name: 'to-do', title: t('待办：签署提供', 'To do: sign to provide it'), tone: 'warn', steps: [joint] };
  if (way.on_sale) return { name: 'on-sale', title: t('在售', 'On sale'), tone: 'good', steps: [] };
  const steps = earlier.length ? earlier : due.slice(0, 1);
  const mine = steps.filter(isMyTurn);
  // The node names no signer for a paper, and a platform must not wait for an office while its own is missing.
  if (!mine.length && way.asset.derived && steps.some(({ step }) => step === 'statement'))
    return { name: 'to-do', title: t('待办：补齐材料', 'To do: get the missing papers'), tone: 'warn', steps };
  if (!mine.length) return { name: 'review', title: t('审核中', 'In review'), tone: 'info', steps };
  const title = earlier.length
    ? t(`待办：${stepTitle(mine[0])}`, `To do: ${stepTitle(mine[0])}`)
    : t('待办：签署上架', 'To do: put it on sale');
  return { name: 'to-do', title, tone: 'warn', steps: mine };
}
