// The steps from a registration to a sale. The node says which they are; this file adds the buttons.
import type { api } from '@sanquan/client';
import { get, hasRules4, Problem, t, text } from '../../frame';
import { loadParameter } from '../../frame/parameters';
import { operationForm } from '../assets/grants';
import { action, just, primary, type Action } from '../forms/form';
import { certify, grade, review } from '../governance/decisions';
import { decideEditionAppeal, reviewEdition } from '../governance/editions';
import { approve } from '../listings/actions';
import { editionsPath } from '../records/editions';
import { loadGrants, myId } from '../records/records';
import { nextMove } from './moves';
import { addFile, list, prepare } from './operating';
import { keepPlan, planOf } from './plan';
import type { Step, Way } from './way';

export async function loadProgress(code: string) {
  const path = `/v1/assets/${encodeURIComponent(code)}`;
  const plan = planOf(code);
  const planned = plan && { price: `${plan.price.amount}:${plan.price.currency}`, term_ms: plan.termMs };
  const [entry, way, grants, leastShare] = await Promise.all([
    get<api.Asset>(path),
    get<Way>(`${path}/steps`, planned).catch((error) => {
      // Terms that the node cannot read would keep this page shut for good. It loads again without them.
      if (plan && error instanceof Problem && error.code === 'BAD_REQUEST') keepPlan(code);
      throw error;
    }),
    loadGrants(code),
    loadParameter('market.owners_share_min_basis_points'),
  ]);
  const grant = grants.find((one) => one.id === way.grant && one.grant.holder === myId());
  const isLive = hasRules4() && entry.dataset?.dataset?.real_time;
  const { series, editions } = isLive ? await get<api.EditionPage>(editionsPath(code), { limit: 1 }) : {};
  // The registered file is described as edition 1 only once, and only before any other.
  const hasEditions = Boolean(series && (series.editions > 1 || editions?.at(0)?.name));
  return { entry, way, grant, leastShare, plan, series, move: nextMove(way, plan, hasEditions) };
}

export type Progress = Awaited<ReturnType<typeof loadProgress>>;

export const listActions = ({ entry, way, grant, leastShare, plan, series }: Progress) =>
  grant
    ? [
        list(entry, grant, leastShare, {
          isFurther: Boolean(way.listing || way.last_listing),
          isSeries: Boolean(series?.approved),
          plan,
        }),
      ]
    : [];

/** A seller may draw up its listing while only statements are missing. The dry run then leads to their forms. */
function lacksOnlyStatements({ way }: Progress, step: Step) {
  const open = way.steps.slice(0, way.steps.indexOf(step)).filter(({ state }) => state !== 'done');
  return step.step === 'offer' && step.state === 'later' && open.every((one) => one.step === 'statement');
}

export const isMyTurn = (step: Step) => step.state === 'ready' && step.by.includes(myId());

/** Empty for a step that only the command line can sign. */
export function stepActions(progress: Progress, step: Step): Action[] {
  const { entry, grant } = progress;
  const { record_review: reviewed, change_listing: change, change_edition: edition } = step.operation ?? {};
  if (!isMyTurn(step) && !lacksOnlyStatements(progress, step)) return [];
  if (progress.move?.step === step.step) {
    // Whoever declines the planned listing may want other terms.
    const other = listActions(progress).map(({ open }) => action(t('修改条件', 'Change the terms'), open));
    return [progress.move.action, ...(step.step === 'offer' ? other : [])];
  }
  if (reviewed) return [review(entry.code, reviewed.kind, reviewed.sector)];
  switch (step.step) {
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
      return [primary(t('授权经营', 'Appoint an operator'), () => operationForm(entry))];
    case 'license':
    case 'aggregate':
    case 'process':
    case 'desensitise':
      return grant ? prepare(entry, grant) : [];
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
