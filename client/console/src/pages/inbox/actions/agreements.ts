// The answers to an agreement that waits: signing or declining it, and ruling on a breach.
import type { wire } from '@sanquan/client';
import { t } from '../../../frame';
import { action, just, primary, withReason, type Form } from '../../../shared/forms/form';
import { loadRecord } from '../../../shared/records/records';

const underTerms = (agreement: string, form: Form) => async () => ({
  record: await loadRecord<object>(`agreement/${agreement}`),
  ...form,
});
const changing = (agreement: string, change: wire.ChangeAgreement['change'], accused?: string) =>
  underTerms(
    agreement,
    withReason((reason) => ({ change_agreement: { agreement, change, accused, reason } })),
  );

export const answerAgreement = (agreement: string) => [
  primary(t('签署协议', 'Sign the agreement'), underTerms(agreement, just({ sign_agreement: { agreement } }))),
  action(t('拒绝', 'Decline'), changing(agreement, 'WITHDRAW_AGREEMENT')),
];

export const decideBreach = (agreement: string, accused: string) => [
  action(t('违约成立', 'Uphold'), changing(agreement, 'UPHOLD_BREACH', accused)),
  action(t('驳回', 'Dismiss'), changing(agreement, 'DISMISS_BREACH', accused)),
];
