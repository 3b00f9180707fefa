// The tasks of a custody account: where each is done, and the few that the inbox does itself.
import { link } from '../../../frame';
import { judgePayout, settleDebt } from '../../../shared/accounts/custody';
import { appealStop } from '../../../shared/assets/appeal';

export const custodyActions = (subject: string, currency = '') => ({
  'bank-debt': () => [settleDebt(subject, currency)],
  'credit-corrected': () => [appealStop(subject)],
  'payout-overdue': () => judgePayout(subject),
});

export function custodyLink(kind: string, subject: string): string | undefined {
  const tab = (name: string) => link('bank', name, { currency: subject });
  return {
    'bank-lines': tab('waiting'),
    'inherited-lines': link('bank', 'waiting'),
    'bank-debt': link('finance'),
    'file-payouts': tab('payouts'),
    'confirm-payouts': tab('statement'),
    'sign-day': tab('days'),
    'payout-overdue': link('bank', 'payouts'),
    'account-change': link('finance'),
    'payout-failed': link('finance'),
    'credit-corrected': link('finance'),
  }[kind];
}
