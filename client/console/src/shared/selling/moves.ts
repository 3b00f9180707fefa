// The signatures that a sole owner's plan leads to. The node only says whose turn it is.
import { grantOperation, nextSaleStep, offerOperation, stageOperation, type Operation } from '@sanquan/client';
import { t } from '../../frame';
import { primary, type Action, type Field } from '../forms/form';
import { hasPublicListings, publicListing } from '../listings/publicity';
import { myId } from '../records/records';
import type { Plan } from './plan';
import { sealedConsent } from './sealing';
import type { Way } from './way';

const STAGES = ['license', 'aggregate', 'process'];

export interface Move {
  /** The step that it takes first. */
  step: string;
  action: Action;
}

function offer(way: Way, plan: Plan): Action {
  const exchangeField: Field = { name: 'exchange', kind: 'party', label: t('交易中心', 'Exchange') };
  return primary(t('挂牌', 'Sign the listing'), () => ({
    fields: way.exchanges.length === 1 ? undefined : [exchangeField],
    operations: ({ exchange = way.exchanges[0] }) => [
      offerOperation(way, { ...plan, seller: myId(), exchange, sealedOnly: plan.isSealed }),
      ...(plan.isSealed ? [sealedConsent(way.code)] : []),
      ...(plan.isPublic && hasPublicListings.value ? [publicListing(way.code, true)] : []),
    ],
  }));
}

function preparation(way: Way, plan: Plan, needsGrant: boolean): Action {
  const reason = t('文件按登记时的原样出售。', 'The file is sold as it was registered.');
  const operations: Operation[] = [
    ...(needsGrant ? [grantOperation(way, { ...plan, seller: myId() })] : []),
    ...way.steps
      .filter(({ step, state }) => STAGES.includes(step) && state !== 'done')
      .map(({ step }) => stageOperation(way, step, reason)),
  ];
  return primary(t('按原样自行出售', 'Sell it yourself, as it is'), () => ({ operations: () => operations }));
}

/** Nothing while others must act, and for data that needs more than a plan can say. */
export function nextMove(way: Way, plan?: Plan): Move | undefined {
  const isPlain = way.owners.join() === myId() && way.asset.source_class === 'ENTERPRISE_DATA';
  const { step, blocked } = nextSaleStep(way);
  // Grants and stages cannot be taken back, so none is proposed on a way that leads nowhere.
  if (!plan || !isPlain || !step || blocked) return undefined;
  return { step, action: step === 'offer' ? offer(way, plan) : preparation(way, plan, step === 'grant') };
}
