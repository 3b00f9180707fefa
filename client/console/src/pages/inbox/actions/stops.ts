// The decisions on a freeze, on a stop that was appealed, and on the answer to an incident or a finding.
import { dateTime, t } from '../../../frame';
import { loadParameter } from '../../../frame/parameters';
import { isCorrection } from '../../../frame/revocations';
import { action, answersTo, DAY_MS, primary, reasonField, type Field } from '../../../shared/forms/form';
import { termField, termMs, untilMs } from '../../../shared/forms/term';

export const ratify = (subject: string) =>
  primary(t('追认冻结', 'Ratify'), async () => {
    const longest = await loadParameter('freeze.term_ms_max');
    return {
      fields: [termField('term', t('继续冻结', 'Keep frozen for'), 7 * DAY_MS, longest)],
      preview: ({ term }) =>
        termMs(term) > 0 ? [[t('冻结至', 'Frozen until'), dateTime(untilMs(term, longest))]] : [],
      operations: ({ term }) => [{ ratify_freeze: { subject, expires_ms: untilMs(term, longest) } }],
    };
  });

const decide = (label: string, subject: string, uphold: boolean, more: Field[] = []) =>
  action(label, () => ({
    fields: [reasonField(), ...more],
    signers: (answers) => answersTo(answers, 'cosigner'),
    operations: ({ reason }) => [{ decide_stop: { subject, uphold, reason } }],
  }));

export function decideStop(subject: string) {
  const cosigners: Field = {
    name: 'cosigner',
    kind: 'party',
    many: true,
    optional: true,
    label: t('共同签署方', 'Also signed by'),
    hint: t(
      '主管部门作出的停止措施须由领导小组法定人数裁定。',
      'An office’s stop needs the quorum of the leading group.',
    ),
  };
  const [end, uphold] = isCorrection(subject)
    ? [t('撤销更正', 'Overrule the correction'), t('维持更正', 'Uphold the correction')]
    : [t('解除', 'End the stop'), t('维持', 'Uphold the stop')];
  return [decide(end, subject, false, [cosigners]), decide(uphold, subject, true, [cosigners])];
}

export const judgeAnswer = (subject: string) => [
  decide(t('认可答复', 'Accept the answer'), subject, false),
  decide(t('不予认可', 'Reject the answer'), subject, true),
];
