// One decision for many tasks, in one signature.
import type { wire } from '@sanquan/client';
import { count, t } from '../../../frame';
import { action, daysField, evidenceField, inDays, primary, reasonField } from '../../../shared/forms/form';
import type { Action, Answers, Field } from '../../../shared/forms/form';
import { editionChange } from '../../../shared/governance/editions';
import { approvalOf, refusalOf } from '../../../shared/provision/applications';
import { channelOperation, provisionRefusal } from '../../../shared/provision/moves';
import { flagOf, type Task } from '../tasks';
import { editionOf } from './customers';
import { loadProvisionCase, type ProvisionCase } from './provision';

type Case = Task & ProvisionCase;
type Decide = (task: Case, answers: Answers) => wire.Operation | wire.Operation[];

const reviewing =
  (passed: boolean): Decide =>
  (task, { days, evidence, reason }) => ({
    record_review: {
      asset: task.subject,
      kind: flagOf(task, 'kind'),
      sector: flagOf(task, 'sector'),
      passed,
      evidence,
      reason,
      valid_until_ms: passed ? inDays(days) : undefined,
    } as wire.RecordReview,
  });
const certifying: Decide = ({ subject }) => ({ certify_asset: { asset: subject } });
const refusing: Decide = ({ subject }, { reason, evidence }) => ({
  change_asset_status: { asset: subject, change: 'REFUSE', reason, evidence },
});

/** In the order in which they are signed: a grading comes before what rests on it. */
const APPROVALS: Record<string, Decide> = {
  grade: (task, { evidence }) => ({
    review_grading: { asset: task.subject, level: flagOf(task, 'level'), evidence } as wire.ReviewGrading,
  }),
  certify: certifying,
  renew: certifying,
  review: reviewing(true),
  'review-edition': (task) => editionChange(task.asset ?? '', editionOf(task), 'APPROVE_EDITION'),
  approve: ({ subject }) => ({ change_listing: { listing: subject, change: 'APPROVE' } }),
  provision: ({ way }) => channelOperation(way),
  'data-application': ({ application }) => approvalOf(application),
  settle: ({ subject }) => ({ settle_order: { order: subject } }),
};
const REFUSALS: Record<string, Decide> = {
  review: reviewing(false),
  'review-edition': (task, { reason }) => editionChange(task.asset ?? '', editionOf(task), 'STOP_EDITION', reason),
  provision: ({ way }, { reason }) => provisionRefusal(way, reason),
  'data-application': ({ subject }, { reason }) => refusalOf(subject, reason),
  grade: refusing,
  certify: refusing,
  approve: ({ subject }, { reason }) => ({ change_listing: { listing: subject, change: 'DELIST', reason } }),
};

export const isForBulk = ({ kind }: Task) => kind in APPROVALS;

/** A registration has two tasks, and is refused once. */
function operationsOf(table: Record<string, Decide>, tasks: Case[], answers: Answers): wire.Operation[] {
  const all = Object.entries(table).flatMap(([kind, decide]) =>
    tasks.filter((task) => task.kind === kind).flatMap((task) => decide(task, answers)),
  );
  return [...new Map(all.map((operation) => [JSON.stringify(operation), operation])).values()];
}

/** One after another, so that a full page stays within the node's rate. */
async function loadCases(tasks: Task[]): Promise<Case[]> {
  const cases: Case[] = [];
  for (const task of tasks) cases.push({ ...task, ...(await loadProvisionCase(task.kind, task.subject, task.asset)) });
  return cases;
}

const reportField = () =>
  evidenceField(
    t(
      '请选择审查意见书，其中应列明所选各项及其结论。',
      'Choose your report, which names each selected case and what you found.',
    ),
  );

export function bulkActions(tasks: Task[]): Action[] {
  const has = (...kinds: string[]) => tasks.some(({ kind }) => kinds.includes(kind));
  const number = count(tasks.length);
  const approval = primary(t('批量通过', 'Approve the selected'), async () => {
    const cases = await loadCases(tasks);
    const fields: Field[] = [
      ...(has('review') ? [daysField('days', t('审查有效期', 'Reviews are valid for'), 365)] : []),
      ...(has('grade', 'review') ? [reportField()] : []),
    ];
    return {
      note: t(
        `所选 ${number} 项按申报内容通过，共用同一份证明材料。`,
        `You approve ${number} tasks as they were declared, with one document as evidence for all.`,
      ),
      fields: fields.length ? fields : undefined,
      operations: (answers) => operationsOf(APPROVALS, cases, answers),
    };
  });
  const refusal = action(t('批量驳回', 'Refuse the selected'), async () => {
    const cases = await loadCases(tasks);
    return {
      note: t(
        `以同一理由驳回所选 ${number} 项：登记申请不予登记，审查不通过，版次予以叫停，挂牌予以摘牌。`,
        `You refuse ${number} tasks for one reason. A registration ends, a review fails, an edition is stopped, and a listing is taken down.`,
      ),
      fields: [reasonField(), ...(has('grade', 'certify', 'review') ? [reportField()] : [])],
      operations: (answers) => operationsOf(REFUSALS, cases, answers),
    };
  });
  return tasks.every(({ kind }) => kind in REFUSALS) ? [approval, refusal] : [approval];
}
