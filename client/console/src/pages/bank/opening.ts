// Opening a custody account, and changing what members are told about it.
import type { api, decoded } from '@sanquan/client';
import { genesis, ledgerTime, parseMoney, t } from '../../frame';
import { dayInChina, dayNumber, dayText } from '../../frame/custody';
import { numberAndBranch, plainAccount } from '../../shared/accounts/custody';
import { action, priceField, sumAnswer, type Field, type Form } from '../../shared/forms/form';

function startFields(terms?: decoded.OpenCustody): Field[] {
  return [
    {
      name: 'day',
      kind: 'date',
      label: t('起始日', 'First day'),
      initial: terms?.day ? dayText(terms.day) : dayInChina(ledgerTime()),
      hint: t('自该日起导入流水。', 'You import statements from this day on.'),
    },
    {
      name: 'opening',
      kind: 'number',
      label: t('期初余额', 'Opening balance'),
      initial: terms && sumAnswer({ currency: terms.currency, amount: terms.opening }),
      hint: t('起始日首笔流水之前的余额。', 'The balance before that day’s first line.'),
      check: (answer, answers) => priceField(terms?.currency ?? (answers?.currency || 'CNY')).check!(answer),
    },
  ];
}

function custodyForm(head: api.CustodyRecord | undefined, first: Field[] = []): Form {
  const terms = head?.terms;
  return {
    note: t('这些信息将在账本上向全体会员公布。', 'The ledger shows these details to every member.'),
    fields: [
      ...first,
      { name: 'name', label: t('户名', 'Account name'), initial: terms?.account_name },
      ...numberAndBranch(terms),
      ...(Number(head?.lines) ? [] : startFields(terms)),
    ],
    operations({ name, account, branch, day, opening, ...chosen }) {
      const currency = terms?.currency ?? chosen.currency;
      const start = day ? { day: dayNumber(day), opening: parseMoney(opening, currency)?.amount } : terms;
      return [
        { open_custody: { ...start, currency, account_name: name, account_number: plainAccount(account), branch } },
      ];
    },
  };
}

export function openCustody(taken: string[]) {
  const label = taken.length ? t('增开其他币种', 'Add a currency') : t('开立存管账户', 'Open the custody account');
  const free = (genesis.value?.currencies ?? []).map(({ code }) => code).filter((code) => !taken.includes(code));
  const currency: Field = {
    name: 'currency',
    label: t('币种', 'Currency'),
    choices: free.map((value) => ({ value, label: value })),
    initial: free.includes('CNY') ? 'CNY' : '',
    wide: true,
  };
  return { ...action(label, () => custodyForm(undefined, [currency])), primary: taken.length === 0 };
}

export const changeCustody = (head: api.CustodyRecord) =>
  action(t('修改账户信息', 'Change the details'), () => custodyForm(head));
