// The tasks of series and of customers who stay: their buttons, and the pages that show them.
import { go, link, t } from '../../../frame';
import { settleDeposit } from '../../../shared/disputes/remedies';
import { publishEdition } from '../../../shared/editions/publishing';
import { primary, type Action } from '../../../shared/forms/form';
import { appealEdition, decideEditionAppeal, reviewEdition } from '../../../shared/governance/editions';
import { extendOffer } from '../../../shared/listings/plan-actions';
import { openPlans } from '../../../shared/listings/renewal';
import { complain } from '../../../shared/orders/actions';
import { loadRecord, type Negotiation } from '../../../shared/records/records';

interface Subject {
  kind: string;
  subject: string;
  asset?: string;
}

/** 0 unless the subject is an edition. */
export const editionOf = ({ subject }: Subject) => Number(/^edition\/\w+\/(\d+)$/.exec(subject)?.[1] ?? 0);

const seeOffer = (negotiation: string) =>
  primary(t('查看报价', 'See the offer'), async () =>
    go('product', (await loadRecord<Negotiation>(`negotiation/${negotiation}`)).listing),
  );

export function customerActions(task: Subject): Record<string, () => Action[]> {
  const [{ subject, asset = '' }, edition] = [task, editionOf(task)];
  const renew = () => [openPlans(asset, t('续订', 'Renew'))];
  return {
    'holding-ends': renew,
    'trial-ends': () => [openPlans(asset, t('选购套餐', 'Choose a plan'))],
    'package-low': renew,
    'renewals-barred': () => [extendOffer(subject)],
    'private-offer': () => [seeOffer(subject)],
    'agreed-price': () => [seeOffer(subject)],
    'months-due': () => [settleDeposit(subject)],
    publish: () => [publishEdition(asset)],
    'fill-periods': () => [publishEdition(asset)],
    'series-overdue': () => [complain(subject)],
    'review-edition': () => reviewEdition(asset, edition),
    'decide-edition': () => decideEditionAppeal(asset, edition),
    'appeal-edition': () => [appealEdition(asset, edition)],
  };
}

export function customerLink(task: Subject): string | undefined {
  const { kind, subject, asset } = task;
  if (['holding-ends', 'trial-ends', 'package-low', 'months-due', 'series-overdue'].includes(kind))
    return link('order', subject);
  if (kind === 'periods-missed' || kind === 'periods-refilled') return link('order', subject);
  if (['listing-replaced', 'listing-gone', 'renewals-barred'].includes(kind)) return link('product', subject);
  if (kind === 'extend-right') return link('product', asset, { tab: 'sale' });
  if (kind === 'holding-lapses') return link('purchases');
  if (kind === 'private-offer' || kind === 'agreed-price') return link('purchases', 'offers');
  if (kind === 'files-missing' || kind === 'hosted-files-missing') return link('product', asset, { tab: 'sale' });
  if (editionOf(task) || ['publish', 'fill-periods', 'filled-late', 'corrected', 'undeliverable'].includes(kind))
    return link('product', asset, { tab: 'record' });
  return undefined;
}
