// A seller gives back some or all of a settled order's price.
import { money, parseMoney, partyName, t } from '../../frame';
import { action, answersTo, makeReference, reasonField, sumAnswer, sumField } from '../forms/form';
import type { Action, Field } from '../forms/form';
import { myId } from '../records/records';
import type { OrderView } from './view';

function payeeFields({ order, deposit }: OrderView): Field[] {
  const payees = new Set((deposit ?? order).paid.map(({ organisation }) => organisation));
  payees.delete(myId());
  const choices = [...payees].map((value) => ({
    value,
    get label() {
      return partyName(value);
    },
  }));
  const label = t('共同分担的收款方', 'Payee that shares the refund');
  const hint = t('须经其签署。未签署的收款方保留全部所得。', 'It must sign. Any other payee keeps its whole part.');
  return choices.length ? [{ name: 'payee', label, hint, choices, optional: true, many: choices.length > 1 }] : [];
}

export function refundActions(view: OrderView): Action[] {
  const { order, refundable } = view;
  if (order.seller !== myId() || !refundable || !Number(refundable.amount)) return [];
  const { currency, amount } = refundable;
  const refund = action(t('退款', 'Refund'), () => {
    const reference = makeReference();
    return {
      note: t(
        `最多可退 ${money(refundable)}，由贵方承担。买方的许可继续有效。`,
        `You can give back up to ${money(refundable)} of your own money. The buyer’s licence runs on.`,
      ),
      fields: [
        { ...sumField(currency, t('退款金额', 'Sum'), amount), initial: sumAnswer(refundable) },
        ...payeeFields(view),
        reasonField(),
      ],
      signers: (answers) => answersTo(answers, 'payee'),
      operations: ({ price, reason }) => [
        { refund_order: { reference, order: order.id, money: parseMoney(price, currency), reason } },
      ],
    };
  });
  return [refund];
}
