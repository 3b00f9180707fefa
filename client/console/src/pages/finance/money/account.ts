// What an account holder asks of its bank.
import { h } from 'vue';
import { money, parseMoney, t } from '../../../frame';
import { amountField, loadBalances } from '../../../shared/accounts/banking';
import { asking, officeField } from '../../../shared/accounts/requests';
import { action, primary, type Field } from '../../../shared/forms/form';
import { myId } from '../../../shared/records/records';
import DepositFacts from './DepositFacts.vue';

function requestForm(form: string, note: string, amount: Field) {
  const ask = asking(form);
  return {
    note,
    fields: [amount, officeField('SETTLEMENT_BANK', t('结算银行', 'Bank'))],
    operations: ({ office, price }: Record<string, string>) => [ask(office, parseMoney(price))],
  };
}

export const deposit = (yuan = '') =>
  primary(t('入金', 'Deposit'), () => ({
    view: () => h(DepositFacts),
    ...requestForm(
      'deposit-notice',
      t(
        '请先汇款并注明附言，再在此告知银行。银行核实到账后记入贵方余额。',
        'Transfer the money with this reference, and tell the bank here. It credits your balance when the money has arrived.',
      ),
      { ...amountField(), initial: yuan },
    ),
  }));

/** Under a custody account, the notice of a deposit serves to claim money that went astray. */
export const claimMoney = () =>
  action(t('款项未到账？', 'Money is missing?'), () =>
    requestForm(
      'deposit-notice',
      t(
        '如入金一直未记入余额，或显示已汇出的出金并未到账，请填写金额，由银行核查并答复。',
        'If a deposit was never credited, or a payout that shows as paid never arrived, enter its sum. The bank looks into it and answers.',
      ),
      amountField(),
    ),
  );

export const withdraw = () =>
  action(t('出金', 'Withdraw'), async () => {
    const { CNY: held = '0' } = await loadBalances(myId());
    const field = amountField();
    const available = t(`可用余额为 ${money(held)}。`, `You have ${money(held)}.`);
    return requestForm(
      'withdrawal-request',
      t(
        '银行受理后，请在本页确认。银行随后将款项汇至贵方预留的账户。',
        'The bank prepares the payout, and you confirm it on this page. The bank then transfers the money to the account that it has for you.',
      ),
      {
        ...field,
        hint: available,
        check: (answer) =>
          field.check?.(answer) || (BigInt(parseMoney(answer)?.amount ?? 0) > BigInt(held) && available),
      },
    );
  });
