// What the owner and the authority sign on a dataset's way to its recipients. The node lists the operations.
import type { wire } from '@sanquan/client';
import { t, transact } from '../../frame';
import { action, just, primary, withReason, type Action, type Answers, type Form } from '../forms/form';
import { myId } from '../records/records';
import { valuesOf } from '../records/statements';
import { isPartOfProvision, loadWay, readyProvisionStep, type Way } from '../selling/way';
import { oneLine } from './provision';

export const ROUND_DATASETS = 50;

/** All that the reader can sign at once. It is empty until the first of these steps is ready. */
export function preparationOf(way: Way): wire.Operation[] {
  const open = way.steps.filter((step) => isPartOfProvision(way, step) && step.state !== 'done');
  if (!readyProvisionStep(way)) return [];
  const reason = t('文件按登记时的原样提供。', 'The file is provided as it was registered.');
  return open
    .filter(({ by, state, operation }) => operation && state !== 'blocked' && by.includes(myId()))
    .map(({ operation }) => operation as wire.Operation)
    .map((one) =>
      one.declare_stage_not_needed ? { declare_stage_not_needed: { ...one.declare_stage_not_needed, reason } } : one,
    );
}

/** A transaction's size is limited, so many datasets need several signatures. Each keeps its operations together. */
export const inRounds = (ofEach: (answers: Answers) => wire.Operation[][]): Pick<Form, 'prepare' | 'operations'> => ({
  prepare: (answers) => signRounds(ofEach(answers)),
  operations: () => [],
});

async function signRounds(ofEach: wire.Operation[][]): Promise<void> {
  for (let first = 0; first < ofEach.length; first += ROUND_DATASETS)
    if (!(await transact(ofEach.slice(first, first + ROUND_DATASETS).flat()))) return;
}

export const prepareAll = (label: string, datasets: { asset: string }[]) =>
  primary(label, async () => {
    const ready: wire.Operation[][] = [];
    for (const { asset } of datasets) {
      const operations = preparationOf(await loadWay(asset));
      if (operations.length) ready.push(operations);
    }
    if (!ready.length) throw new Error(t('目前没有等待贵方签署的数据。', 'No dataset waits for your signature now.'));
    await signRounds(ready);
  });

export function explained(operation: wire.Operation, reason: string): wire.Operation {
  const { end_statement, revoke_right } = operation;
  if (end_statement) return { end_statement: { ...end_statement, reason } };
  return revoke_right ? { revoke_right: { ...revoke_right, reason } } : operation;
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
