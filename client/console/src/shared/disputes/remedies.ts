// The remedies of rules version 4. The node says which of them the reader has.
import { t } from '../../frame';
import { WHOLE, type Case } from '../../frame/refunds';
import { action, just, primary, withReason, type Action } from '../forms/form';
import { myId } from '../records/records';
import { concede } from './concession';
import { stageOf } from './dispute';

export const hasRemedy = ({ remedies = [] }: Case, name: string) => remedies.some(({ kind }) => kind === name);

export const refer = (order: string) =>
  action(t('提请监管方处理', 'Take it to a supervisor'), () =>
    withReason(
      (reason) => ({ refer_complaint: { order, reason } }),
      t(
        '此后信息化主管部门或领导小组可代为处理，贵方不会因期限届满而败诉。',
        'The informatisation authority or the leading group can then stand in, and no deadline decides against you.',
      ),
    ),
  );

const withdraw = (order: string) =>
  action(t('撤回投诉', 'Withdraw the complaint'), () => just({ withdraw_complaint: { order } }));

export const settleDeposit = (order: string, isRefund = false) =>
  primary(isRefund ? t('取回余款', 'Take your refund') : t('结清余款', 'Pay out the rest'), () =>
    just({ settle_deposit: { order } }),
  );

/** Only the payment of a final ruling is left. A deposit is paid by `settleDeposit`, and may run on instead. */
export const awaitsPayment = (found: Case) => !found.deposit && stageOf(found) === 'FINAL';

export const carryOut = ({ order: { id: order }, ruling }: Case) =>
  primary(t('执行裁定', 'Carry out the ruling'), () =>
    just(ruling?.refund_basis_points === WHOLE ? { cancel_order: { order } } : { settle_order: { order } }),
  );

export const remedyActions = (found: Case): Action[] =>
  Object.entries({ 'settle-deposit': settleDeposit, concede, 'refer-complaint': refer, 'withdraw-complaint': withdraw })
    .filter(([kind]) => hasRemedy(found, kind) && !(kind === 'withdraw-complaint' && awaitsPayment(found)))
    .map(([, make]) => make(found.order.id, found.order.buyer === myId()));
