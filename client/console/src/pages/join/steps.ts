// The four steps from an application to money to spend.
import { t, type Beat } from '../../frame';
import { officesWith } from '../../frame/offices';
import type { Standing } from '../../shared/accounts/standing';

export type Step = Beat & { name: 'apply' | 'register' | 'admit' | 'deposit' };

/** Without a standing, nothing has been done yet. Only the organisation and the banks know whether it has money. */
export function joiningSteps(standing?: Standing, hasMoney = false): Step[] {
  const { entry, membership, isUnconfirmed } = standing ?? {};
  const isRegistered = Boolean(entry) && !isUnconfirmed;
  const stateOf = (isDone: unknown, isDue: unknown) => (isDone ? 'done' : isDue ? 'now' : 'later');
  return [
    {
      name: 'apply',
      title: t('生成密钥并申请', 'Make a key and apply'),
      state: stateOf(standing, true),
    },
    {
      name: 'register',
      title: t('机构登记', 'Registration'),
      detail: t('主管部门核实机构身份，并登记其密钥。', 'The authority checks who applies, and registers the key.'),
      party: officesWith('INFORMATISATION_AUTHORITY')[0],
      ms: isRegistered ? entry?.organisation.registered_ms : undefined,
      state: stateOf(isRegistered, standing),
    },
    {
      name: 'admit',
      title: t('入会', 'Membership'),
      detail: t('成为交易会员后即可购买数据。', 'Members of the exchange may buy data.'),
      party: membership?.granted_by || officesWith('EXCHANGE')[0],
      ms: membership?.granted_ms,
      state: stateOf(membership, entry),
    },
    {
      name: 'deposit',
      title: t('入金', 'Deposit'),
      detail: t('买方先存入资金，由银行记入余额。', 'A buyer pays in money, and the bank credits it.'),
      party: officesWith('SETTLEMENT_BANK')[0],
      state: stateOf(hasMoney, membership),
    },
  ];
}

/** The steps to a new key, of which the first `done` are over. */
export const claimSteps = (done: number): Beat[] =>
  [
    { title: t('生成新密钥并申请', 'Make a new key and apply') },
    {
      title: t('核实身份', 'Proof of identity'),
      detail: t(
        '主管部门联系该机构，并核验证明材料。',
        'The authority contacts the organisation, and checks its evidence.',
      ),
      party: officesWith('INFORMATISATION_AUTHORITY')[0],
    },
    {
      title: t('会签', 'Second signature'),
      detail: t(
        '一名领导小组成员签署后，新密钥取代原有的全部密钥。',
        'When a member of the leading group signs, the new key replaces all earlier ones.',
      ),
    },
  ].map((beat, place) => ({ ...beat, state: place < done ? 'done' : place === done ? 'now' : 'later' }));
