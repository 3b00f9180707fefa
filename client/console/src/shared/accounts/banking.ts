// What a settlement bank signs. Money leaves the ledger only with its holder's signature, so a payout is a draft.
import type { api, wire } from '@sanquan/client';
import { get, getAll, money, parseMoney, partyName, t, type Money } from '../../frame';
import { action, draftOf, priceField, primary, type Answers, type Field, type Form } from '../forms/form';
import { hasRequests } from '../records/statements';

/** What is known before the form opens, and what is signed together with the booking. */
interface Booking {
  holder?: string;
  amount?: Money;
  then?: wire.Operation[];
  /** Those whose request waits. A booking beside a request leaves it open, so it could be paid a second time. */
  askers?: string[];
}

export const loadBalances = async (id: string) =>
  (await get<api.Balances>(`/v1/balances/${encodeURIComponent(id)}`)).balances;

export function amountField(currency = 'CNY'): Field {
  const field = priceField(currency, t('金额', 'Amount'));
  const isZero = (answer: string) => parseMoney(answer, currency)?.amount === '0';
  return {
    ...field,
    check: (answer) => field.check?.(answer) || (isZero(answer) && t('金额须大于零。', 'Enter more than zero.')),
  };
}

async function loadAskers(form: string): Promise<string[]> {
  if (!hasRequests.value) return [];
  const open = await Promise.all(
    ['OPEN', 'OVERDUE'].map((state) =>
      getAll('/v1/statements', (page: api.StatementPage) => page.statements, { form, status: state }),
    ),
  );
  return open.flat().map(({ statement }) => statement.signer);
}

function bookingFields({ holder, amount, askers = [] }: Booking): Field[] {
  const warn = (party: string) =>
    askers.includes(party) &&
    t(
      '该机构有申请待办理。如为同一笔款项，请直接办理该申请，以免重复记账。',
      'A request of this organisation is waiting. If it is about the same money, answer the request instead, or it could be booked twice.',
    );
  const reference: Field = {
    name: 'reference',
    label: t('银行流水号', 'Booking number'),
    hint: t('贵行账簿中的编号，每个编号只能入账一次。', 'From your own books. The ledger takes each number once.'),
    check: (answer) =>
      !/^[!-~]+$/.test(answer) &&
      t('只能使用英文字母、数字和半角符号，不能有空格。', 'Use only Latin letters, digits and signs, without spaces.'),
  };
  return [
    ...(holder ? [] : [{ name: 'holder', kind: 'party', label: t('账户持有方', 'Account holder'), warn } as const]),
    ...(amount ? [] : [amountField()]),
    reference,
  ];
}

const booked = (known: Booking, { holder, price, reference }: Answers) => ({
  holder: known.holder ?? holder,
  terms: { money: known.amount ?? parseMoney(price), reference },
});

export function creditForm(known: Booking = {}): Form {
  const [name, sum] = [partyName(known.holder), money(known.amount)];
  return {
    note: known.amount
      ? t(
          `${name}称已汇入 ${sum}，汇款附言应为 ${known.holder}。请核实到账后再入账。`,
          `${name} says that it has paid in ${sum}, with the reference ${known.holder}. Credit it only if the money has arrived.`,
        )
      : t('请核实到账后再入账。', 'Credit only money that has arrived.'),
    fields: bookingFields(known),
    operations(answers) {
      const { holder, terms } = booked(known, answers);
      return [{ issue_money: { to: holder, ...terms } }, ...(known.then ?? [])];
    },
  };
}

export async function payOutForm(known: Booking = {}): Promise<Form> {
  const { holder, amount } = known;
  const held = holder && amount && money((await loadBalances(holder))[amount.currency] ?? 0, amount.currency);
  const [name, sum] = [partyName(holder), money(amount)];
  const asked = held && t(`${name}申请出金 ${sum}，现有余额 ${held}。`, `${name} asks for ${sum}, and has ${held}. `);
  const advice = t(
    '持有方确认后款项才从账本扣除。请待其出现在“近期记录”中再汇款。',
    'The money leaves the ledger when the holder confirms. Transfer it once it appears under Recent bookings.',
  );
  return {
    note: (asked || '') + advice,
    fields: bookingFields(known),
    operations(answers) {
      const { holder: from, terms } = booked(known, answers);
      return [draftOf([{ redeem_money: { from, ...terms } }, ...(known.then ?? [])], [from])];
    },
  };
}

export const bankActions = () => [
  primary(t('记入入金', 'Credit a deposit'), async () => creditForm({ askers: await loadAskers('deposit-notice') })),
  action(t('发起出金', 'Start a payout'), async () => payOutForm({ askers: await loadAskers('withdrawal-request') })),
];
