// A member's payouts from a custody account, and the account that they go to.
import type { api } from '@sanquan/client';
import { download, get, money, parseMoney, partyName, t, type Text } from '../../frame';
import { loadBalances } from './banking';
import { numberAndBranch, type CustodyAccount, type Registration } from './custody';
import { action, just, makeReference, primary, sumField, type Field, type Form } from '../forms/form';
import { loadKeeper, sendPaper } from '../papers/papers';
import { readersText } from '../papers/readers';
import { accountFileMaker } from './account-file';

export const requestPayout = ({ member, currency }: Registration) =>
  primary(t('出金', 'Withdraw') + (currency === 'CNY' ? '' : ` ${currency}`), async () => {
    const [held, reference] = [(await loadBalances(member))[currency] ?? '0', makeReference()];
    const hint = t(`可用余额为 ${money(held, currency)}。`, `You have ${money(held, currency)}.`);
    return {
      fields: [{ ...sumField(currency, t('金额', 'Amount'), held), hint }],
      operations: ({ price }) => [{ request_payout: { money: parseMoney(price, currency), reference } }],
    };
  });

function accountFields(name: Text, banks: string[]): Field[] {
  const names = [...new Set([name.zh, name.en])].flatMap((value) => (value ? [{ value, label: value }] : []));
  return [
    {
      name: 'holder',
      label: t('户名', 'Account name'),
      choices: names,
      initial: names[0]?.value,
      hint: t('须为贵方同名账户。', 'The account must be in your own name.'),
    },
    ...numberAndBranch(),
    {
      name: 'bank',
      label: t('办理出金的结算银行', 'Settlement bank that pays you'),
      choices: banks.map((value) => ({ value, label: partyName(value) })),
      asked: () => banks.length > 1,
    },
  ];
}

async function accountForm({ member, currency }: Registration, accounts: CustodyAccount[]): Promise<Form> {
  const banks = accounts.filter((one) => one.currency === currency).map(({ bank }) => bank);
  const { organisation } = await get<api.Organisation>(`/v1/organisations/${member}`);
  const makeFile = accountFileMaker(member, currency, banks[0]);
  const keeper = await loadKeeper();
  const travels = keeper?.place === 'portal';
  const way = travels
    ? t('账户信息将直接送达结算银行。', 'The account goes straight to the settlement bank. ')
    : t(
        '下一步将保存一份账户文件，结算银行凭它汇款。',
        'Continue saves an account file, which the settlement bank needs to pay you. ',
      );
  return {
    note: way + readersText(`account/${banks[0]}`, keeper),
    fields: accountFields(organisation.name, banks),
    // The file comes first, because nobody can pay to an account whose salt was lost after the signature.
    async prepare(answers) {
      const { bank, content, digest } = makeFile(answers);
      const file = new File([content], `account-${member}-${digest.slice(0, 6)}.json`);
      if (!travels) download(file.name, content, 'application/json');
      await sendPaper(`account/${bank}`, file);
    },
    operations(answers) {
      const { bank, digest } = makeFile(answers);
      return [{ register_account: { currency, bank, account: digest } }];
    },
  };
}

export function registerAccount(registration: Registration, accounts: CustodyAccount[]) {
  const open = () => accountForm(registration, accounts);
  return registration.account
    ? action(t('变更账户', 'Change the account'), open)
    : primary(t('登记账户', 'Register an account'), open);
}

export const withdrawChange = ({ currency }: Registration) =>
  action(t('撤回变更', 'Stop the change'), () => just({ register_account: { currency } }));
