// A seller gives back some or all of a settled order's price.
import { references } from '@sanquan/client';
import { ref } from 'vue';
import { money, parseMoney, partyName, Problem, t } from '../../frame';
import { action, answersTo, makeReference, reasonField, sumAnswer, sumField } from '../forms/form';
import type { Action, Answers, Field } from '../forms/form';
import { loadRecord, myId } from '../records/records';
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

async function isUsed(reference: string): Promise<boolean> {
  try {
    return Boolean(await loadRecord(`reference/${myId()}/refund/${reference}`));
  } catch (error) {
    if (error instanceof Problem && error.status === 404) return false;
    throw error;
  }
}

/** A colleague or a program may have made this refund already, so the same sum goes back again only on request. */
function repeatGuard(order: string, currency: string) {
  const [repeated, fresh] = [ref<string>(), makeReference()];
  const spellings = ({ price }: Answers) =>
    references.refund(order, parseMoney(price, currency)?.amount ?? '', currency);
  const field: Field = {
    name: 'again',
    label: t('再次退还相同金额', 'Pay it a second time'),
    choices: [
      { value: 'no', label: t('否', 'No') },
      { value: 'yes', label: t('是', 'Yes') },
    ],
    initial: 'no',
    asked: (answers) => spellings(answers)[0] === repeated.value,
  };
  async function prepare(answers: Answers): Promise<void> {
    if (answers.again === 'yes' || !(await Promise.all(spellings(answers).map(isUsed))).includes(true)) return;
    [repeated.value] = spellings(answers);
    throw new Error(
      t('该订单此前已退还过相同金额，本次未付款。', 'This sum was refunded before, so nothing was paid now.'),
    );
  }
  return { field, prepare, reference: (answers: Answers) => (answers.again === 'yes' ? fresh : spellings(answers)[0]) };
}

export function refundActions(view: OrderView): Action[] {
  const { order, refundable } = view;
  if (order.seller !== myId() || !refundable || !Number(refundable.amount)) return [];
  const { currency, amount } = refundable;
  const refund = action(t('退款', 'Refund'), () => {
    const guard = repeatGuard(order.id, currency);
    return {
      note: t(
        `最多可退 ${money(refundable)}，由贵方承担。买方的许可继续有效。`,
        `You can give back up to ${money(refundable)} of your own money. The buyer’s licence runs on.`,
      ),
      fields: [
        { ...sumField(currency, t('退款金额', 'Sum'), amount), initial: sumAnswer(refundable) },
        ...payeeFields(view),
        reasonField(),
        guard.field,
      ],
      prepare: guard.prepare,
      signers: (answers) => answersTo(answers, 'payee'),
      operations: (answers) => [
        {
          refund_order: {
            reference: guard.reference(answers),
            order: order.id,
            money: parseMoney(answers.price, currency),
            reason: answers.reason,
          },
        },
      ],
    };
  });
  return [refund];
}
