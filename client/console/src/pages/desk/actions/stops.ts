// The decisions on a stop that was appealed, and on the answer to an incident or a finding.
import { t } from '../../../frame';
import { action, answersTo, reasonField, type Field } from '../forms/form';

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
  return [
    decide(t('解除', 'End the stop'), subject, false, [cosigners]),
    decide(t('维持', 'Uphold the stop'), subject, true, [cosigners]),
  ];
}

export const judgeAnswer = (subject: string) => [
  decide(t('认可答复', 'Accept the answer'), subject, false),
  decide(t('不予认可', 'Reject the answer'), subject, true),
];
