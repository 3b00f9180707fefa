// A party's own appeal against a stop, which an office's revocation is too.
import { t } from '../../frame';
import { fingerprint } from '../../frame/fingerprint';
import { action, evidenceField, reasonField } from '../forms/form';

/** The ledger demands evidence. Without a file, the fingerprint of the reason serves. */
export const appealStop = (subject: string) =>
  action(t('申诉', 'Appeal'), () => ({
    note: t(
      '每个受影响的当事方都可以各自申诉，互不占用。',
      'Each affected party has its own appeal, and uses up nobody else’s.',
    ),
    fields: [reasonField(), { ...evidenceField(), optional: true }],
    operations: ({ reason, evidence }) => [
      { appeal_stop: { subject, reason, evidence: evidence || fingerprint(reason) } },
    ],
  }));
