// What becomes of a deposit after its order is settled.
import type { api } from '@sanquan/client';
import { hasPassed, money, t, type Beat } from '../../frame';

/** The steps that are left for a deposit without an open complaint. They name no party, because nobody has to act. */
export function depositSteps(deposit: api.Deposit, account?: api.OrderAccount): Beat[] {
  const { rest, term_ends_ms, refund_basis_points, subscription, returning } = deposit;
  const left = money(account?.held ?? rest);
  if (account && !Number(account.held.amount)) {
    const detail = t(
      `卖方已退还相应价款，托管中的 ${money(rest)} 将归还卖方。`,
      `The seller has refunded this part of the price, so the ${money(rest)} in escrow goes to the seller.`,
    );
    return [{ title: t('结清余款', 'Payment of the rest'), ms: term_ends_ms, detail }];
  }
  const complaintsEnd = account?.week_ms ? account.downloads_until_ms : term_ends_ms;
  if (subscription && !(complaintsEnd && hasPassed(complaintsEnd))) {
    const detail = t(
      `价款按月付给卖方。版次中断或不符合约定的，买方可就余额 ${left} 投诉。`,
      `The seller is paid month by month. If editions stop or are wrong, the buyer can complain about the ${left} that is left.`,
    );
    return [{ title: t('接收版次，或投诉', 'Receive editions, or complain'), ms: complaintsEnd, detail }];
  }
  const unserved = subscription
    ? t('未获交付部分的价款退回买方。', 'What was paid for editions that never came goes back to the buyer.')
    : t('始终未结算任何调用的，预付款退回买方。', 'If no call is ever claimed, the deposit goes back to the buyer.');
  const payout = {
    title: t('结清余款', 'Payment of the rest'),
    detail:
      refund_basis_points || Number(returning?.amount)
        ? unserved
        : t('无人投诉的，余额归卖方。', 'Without a complaint, the rest goes to the seller.'),
  };
  if (hasPassed(term_ends_ms)) return [payout];
  const detail = t(
    `服务不符合约定的，买方可就余额 ${left} 投诉。`,
    `If the service fails, the buyer can complain about the ${left} that is left.`,
  );
  return [{ title: t('调用或投诉', 'Call, or complain'), ms: term_ends_ms, detail }, payout];
}

export function depositEnding(deposit: api.Deposit, account?: api.OrderAccount): Beat | undefined {
  const { status, closed_ms: ms } = deposit;
  // Only the account knows of the seller's own refunds.
  const [drawn, refunded] = [account?.paid_out ?? deposit.drawn, account?.returned ?? deposit.refunded];
  const back = Number(refunded?.amount)
    ? t(`${money(refunded)} 已退回买方。`, `${money(refunded)} went back to the buyer. `)
    : '';
  const detail = back + (Number(drawn?.amount) ? t(`已支付 ${money(drawn)}。`, `${money(drawn)} was paid out.`) : '');
  if (status === 'DEPOSIT_RETURNED')
    return { title: t('预付款已退回，许可终止', 'Deposit returned, and the licence ended'), ms, detail };
  return status === 'DEPOSIT_PAID_OUT' ? { title: t('预付款已结清', 'Deposit paid out'), ms, detail } : undefined;
}
