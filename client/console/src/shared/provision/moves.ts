// What the owner and the authority sign on a dataset's way to its recipients. The node lists the operations.
import type { wire } from '@sanquan/client';
import { t } from '../../frame';
import { action, just, primary, withReason, type Action } from '../forms/form';
import { myId } from '../records/records';
import { valuesOf } from '../records/statements';
import { isMyTurn, isPartOfProvision, type Way } from '../selling/way';
import { oneLine } from './provision';

/** All that the reader can sign at once. It is empty until the first of these steps is ready. */
export function preparationOf(way: Way): wire.Operation[] {
  const open = way.steps.filter((step) => isPartOfProvision(way, step) && step.state !== 'done');
  if (!open.some(isMyTurn)) return [];
  const reason = t('文件按登记时的原样提供。', 'The file is provided as it was registered.');
  return open
    .filter(({ by, state, operation }) => operation && state !== 'blocked' && by.includes(myId()))
    .map(({ operation }) => operation as wire.Operation)
    .map((one) =>
      one.declare_stage_not_needed ? { declare_stage_not_needed: { ...one.declare_stage_not_needed, reason } } : one,
    );
}

export function channelOperation(way?: Way): wire.Operation {
  const operation = way?.steps.find(({ step, state }) => step === 'channel' && state !== 'done')?.operation;
  if (operation) return operation as wire.Operation;
  throw new Error(t('该数据已不再等待批准。', 'This dataset no longer waits for an approval.'));
}

export const provisionRefusal = (way: Way | undefined, reason: string): wire.Operation => ({
  make_statement: {
    form: 'provision-refusal',
    answers: way?.provision?.statement,
    values: valuesOf({ reason: oneLine(reason) }),
  },
});

export const decideProvision = (way: Way): Action[] => [
  primary(t('批准', 'Approve'), () => just(channelOperation(way))),
  action(t('驳回', 'Refuse'), () => withReason((reason) => provisionRefusal(way, reason))),
];
