// The steps from a registration to a sale. The node says which they are; this file adds the buttons.
import type { api, wire } from '@sanquan/client';
import { get, go, hasRules4, hasRules6, Problem, t, text } from '../../../frame';
import { loadParameter } from '../../../frame/parameters';
import { operationForm } from '../../../shared/assets/grants';
import { action, just, primary, type Action } from '../../../shared/forms/form';
import { certify, grade, review } from '../../../shared/governance/decisions';
import { decideEditionAppeal, reviewEdition } from '../../../shared/governance/editions';
import { approve } from '../../../shared/listings/actions';
import { entrustAgain } from '../../../shared/provision/entrusting';
import { decideProvision, preparationOf } from '../../../shared/provision/moves';
import { editionsPath } from '../../../shared/records/editions';
import { loadGrants, myId } from '../../../shared/records/records';
import { answerDesensitising, askProvider, recordContract } from '../../../shared/selling/desensitising';
import { dropPlan, loadPlan, type Plan } from '../../../shared/selling/plan';
import {
  awaitsDesensitising,
  isMyTurn,
  isPartOfProvision,
  isPlain,
  isSoleSeller,
  loadWay,
  type Step,
  type Way,
} from '../../../shared/selling/way';
import { ownGrant } from './moves';
import { addFile, list, processInPlace, sellAsItIs } from './operating';

async function loadPlannedWay(code: string): Promise<{ way: Way; plan?: Plan }> {
  const plan = await loadPlan(code);
  if (!plan) return { way: await loadWay(code) };
  // Terms that the node cannot read would keep this page shut for good.
  const planned = await loadWay(code, plan).catch((error) => {
    if (!(error instanceof Problem && error.code === 'BAD_REQUEST')) throw error;
  });
  if (planned && !planned.listing) return { way: planned, plan };
  // The exchange may still refuse the listing, even before the next read. The seller then corrects these terms.
  const isKept = planned && !planned.on_sale;
  if (!isKept) await dropPlan(code);
  const way = await loadWay(code);
  return isKept && !way.listing ? { way, plan } : { way };
}

export async function loadProgress(code: string) {
  const [entry, { way, plan }, grants, leastShare] = await Promise.all([
    get<api.Asset>(`/v1/assets/${encodeURIComponent(code)}`),
    loadPlannedWay(code),
    loadGrants(code),
    loadParameter('market.owners_share_min_basis_points'),
  ]);
  const grant = grants.find((one) => one.id === way.grant && one.grant.holder === myId());
  const isLive = hasRules4() && entry.dataset?.dataset?.real_time;
  const { series, editions } = isLive ? await get<api.EditionPage>(editionsPath(code), { limit: 1 }) : {};
  // The registered file is described as edition 1 only once, and only before any other.
  const hasEditions = Boolean(series && (series.editions > 1 || editions?.at(0)?.name));
  return { entry, way, grant, leastShare, plan, series, hasEditions, isSeries: Boolean(isLive) };
}

export type Progress = Awaited<ReturnType<typeof loadProgress>>;

export const listActions = ({ entry, way, grant, leastShare, plan, series }: Progress) =>
  grant
    ? [
        list(entry, grant, leastShare, {
          isFurther: Boolean(way.listing || way.last_listing),
          isSeries: Boolean(series?.approved),
          plan,
          dues: way.asset.derived ? way.dues : undefined,
        }),
      ]
    : [];

/** A seller may draw up its listing while only statements are missing. The dry run then leads to their forms. */
function lacksOnlyStatements({ way }: Progress, step: Step) {
  const open = way.steps.slice(0, way.steps.indexOf(step)).filter(({ state }) => state !== 'done');
  return step.step === 'offer' && step.state === 'later' && open.every((one) => one.step === 'statement');
}

function grantActions({ entry, way, plan }: Progress): Action[] {
  // Under a franchise, a provider can sign only once the platform has its own grant on the product.
  if (isPlain(way) && awaitsDesensitising(way))
    return [primary(t('开始经营该产品', 'Begin to operate it'), () => just(ownGrant(way, plan)))];
  const choose = primary(t('指定销售方', 'Choose who sells'), () => operationForm(entry));
  if (!isSoleSeller(way)) return [choose];
  return [
    primary(t('自行销售', 'Sell it yourself'), () => just(ownGrant(way, plan))),
    action(choose.label, choose.open),
  ];
}

const STAGES = ['license', 'aggregate', 'process', 'desensitise'];

/** A product leaves its source as it is, so processing in place waits behind More options. */
export const processingMoves = ({ entry, grant, way }: Progress): Action[] =>
  grant && hasRules6() && way.steps.some((step) => STAGES.includes(step.step) && isMyTurn(step))
    ? [processInPlace(entry, grant)]
    : [];

function stageActions({ entry, grant, way, plan }: Progress, { step }: Step): Action[] {
  if (step === 'desensitise' && way.desensitising?.provider === myId()) return answerDesensitising(way.code);
  if (step === 'desensitise' && way.asset.derived) return [askProvider(way.code, plan)];
  if (!grant) return [];
  const change = hasRules6()
    ? action(t('开发产品', 'Make a product'), async () => go('products', 'make', { from: way.code }))
    : processInPlace(entry, grant);
  return entry.asset.source_class === 'PERSONAL_DATA' ? [change] : [sellAsItIs(entry, grant), change];
}

function provisionAction(way: Way): Action {
  const label = way.provision?.entrusting ? t('签署授权', 'Sign to entrust it') : t('签署提供', 'Sign to provide it');
  return primary(label, () => ({ operations: () => preparationOf(way), signers: () => way.owners }));
}

/** Empty for a step that only the command line can sign. */
export function stepActions(progress: Progress, step: Step): Action[] {
  const { entry } = progress;
  const { record_review: reviewed, change_listing: change, change_edition: edition } = step.operation ?? {};
  // The node assumes a term that a franchise near its end cannot cover, but the owners can grant a shorter one.
  if (step.step === 'grant' && step.state === 'blocked' && step.by.includes(myId()) && progress.way.seller !== myId())
    return grantActions(progress);
  if (!isMyTurn(step) && !lacksOnlyStatements(progress, step)) return [];
  if (reviewed) return [review(entry.code, reviewed.kind, reviewed.sector)];
  if (isPartOfProvision(progress.way, step)) return [provisionAction(progress.way)];
  if (STAGES.includes(step.step)) return stageActions(progress, step);
  switch (step.step) {
    case 'channel':
      return progress.way.provision ? decideProvision(progress.way) : [];
    case 'grade':
      return [grade(entry.code, entry.asset.level)];
    case 'certify':
      return [certify(entry.code)];
    case 'edition-review':
      return edition ? reviewEdition(edition.asset, edition.edition) : [];
    case 'edition-appeal':
      return edition ? decideEditionAppeal(edition.asset, edition.edition) : [];
    case 'content':
      return [addFile(entry)];
    case 'grant':
      return grantActions(progress);
    case 'entrust-again':
      return [entrustAgain(({ asset }) => asset === entry.code)];
    case 'renew-source':
      return [primary(text(step.title), () => just(step.operation as wire.Operation))];
    case 'ask-provider':
      return [askProvider(entry.code, progress.plan)];
    case 'contract':
      return step.operation ? [recordContract(step)] : [];
    case 'offer':
      return listActions(progress);
    case 'approve':
      return change ? [approve(change.listing)] : [];
    case 'withdraw':
      return change
        ? [primary(t('摘牌', 'Delist'), () => just({ change_listing: { ...change, change: 'DELIST' } }))]
        : [];
    case 'unpause':
      return change
        ? [primary(text(step.title), () => just({ change_listing: { ...change, change: 'UNPAUSE' } }))]
        : [];
    default:
      return [];
  }
}
