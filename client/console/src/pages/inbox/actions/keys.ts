// The tasks that a recovery or the removal of a key brings.
import { link, recordLink, t } from '../../../frame';
import { primary, withReason } from '../../../shared/forms/form';

export const keyActions = (draft: string) => ({
  'keys-replaced': () => [
    primary(t('提出异议', 'Object'), () =>
      withReason(
        (reason) => ({ cancel_draft: { draft, reason } }),
        t(
          '该待签文件随即作废。此后须领导小组多数成员签署，方可更换贵方的密钥。',
          'This ends the draft. Only a majority of the leading group can then replace your keys.',
        ),
      ),
    ),
  ],
});

export const keyLink = (kind: string, subject: string): string | undefined =>
  ({
    'keys-replaced': recordLink(`draft/${subject}`),
    'keys-contested': recordLink(`draft/${subject}`),
    'ended-with-key': link('settings', 'team'),
    'payout-held': link('finance'),
  })[kind];
