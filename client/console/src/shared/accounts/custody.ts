// What the node reports of custody accounts, payouts and corrections, and the ways to end a payout.
import { get, hasRules4, t, type Query } from '../../frame';
import { action, just, withReason, type Field } from '../forms/form';
import { rowsOf, type Sheet } from '../records/tables';

/** The node leaves out empty cells. */
export type Row<Always extends string, Sometimes extends string = never> = Record<Always, string> &
  Partial<Record<Sometimes, string>>;

export type CustodyAccount = Row<'currency' | 'bank' | 'account_name' | 'account_number', 'branch' | 'reference'>;
export type Registration = Row<'currency' | 'member', 'bank' | 'account' | 'next_bank' | 'next_account' | 'next_from'>;
export type Payout = Row<
  'payout' | 'bank' | 'currency' | 'amount' | 'status' | 'requested',
  'member' | 'due' | 'file' | 'sends_back' | 'reason'
>;
export type Correction = Row<
  'correction' | 'time' | 'member' | 'bank' | 'office' | 'currency' | 'taken' | 'reason' | 'status' | 'stop',
  'appeal_before'
>;

/** All lists are empty where no custody account is open. */
export async function loadCustody(query: Query = {}) {
  const sheet = hasRules4() ? await get<Sheet>('/v1/reports/custody', query) : undefined;
  return {
    accounts: rowsOf<CustodyAccount>(sheet, 'accounts'),
    registrations: rowsOf<Registration>(sheet, 'members'),
    payouts: rowsOf<Payout>(sheet, 'payouts'),
    corrections: rowsOf<Correction>(sheet, 'corrections'),
  };
}
export type Custody = Awaited<ReturnType<typeof loadCustody>>;

const BRANCH_BYTES_MAX = 512;

export const plainAccount = (typed: string) => typed.normalize('NFKC').replace(/[\s-]/g, '').toUpperCase();

export const numberAndBranch = (known?: { account_number: string; branch: string }): Field[] => [
  {
    name: 'account',
    label: t('账号', 'Account number'),
    initial: known?.account_number,
    check: (answer) =>
      !/^[0-9A-Z]{6,34}$/.test(plainAccount(answer)) &&
      t('账号由 6 至 34 位数字或字母组成。', 'An account number has 6 to 34 digits or letters.'),
    // An IBAN or a non-resident's account begins with letters.
    warn: (answer) =>
      /^\d+[A-Z]/.test(plainAccount(answer)) &&
      t('账号中含有字母，请核对是否把 0 输成了 O。', 'This number contains a letter. Check for an O in place of a 0.'),
  },
  {
    name: 'branch',
    label: t('开户银行', 'Account at'),
    initial: known?.branch,
    wide: true,
    check: (answer) => new Blob([answer]).size > BRANCH_BYTES_MAX && t('名称过长。', 'This name is too long.'),
  },
];

export const isOpenPayout = ({ status }: Payout) => status === 'requested' || status === 'filed';

export const cancelPayout = (payout: string) =>
  action(t('撤销出金', 'Cancel the payout'), () => just({ end_payout: { payout } }));

export const settleDebt = (member: string, currency: string) =>
  action(t('以余额清偿', 'Settle from the balance'), () => just({ settle_debt: { member, currency } }));

export const failPayout = (payout: string) =>
  action(t('标记为失败', 'Mark as failed'), () =>
    withReason(
      (reason) => ({ end_payout: { payout, reason } }),
      t(
        '请先核实款项没有汇出，且不会再汇出。理由将记入账本，请勿填写账号。',
        'Make sure that the money has not left, and will not. The reason goes on the ledger, so leave out account numbers.',
      ),
    ),
  );

/** A regulator's two findings on a payout that its bank has left open. */
export const judgePayout = (payout: string) => [
  failPayout(payout),
  action(t('认定已汇出', 'Mark as paid'), () =>
    withReason((reason) => ({ end_payout: { payout, reason, paid: true } })),
  ),
];
