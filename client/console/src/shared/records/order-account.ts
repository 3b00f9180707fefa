// Where an order's price stands, and the badges that follow from it. The order's own status stays SETTLED after any refund.
import type { api } from '@sanquan/client';
import { hasPassed, t } from '../../frame';
import { holdsDeposit, isDisputed, type Case } from '../../frame/refunds';
import { isClosed } from './records';

export const total = (parts: ({ amount?: string } | undefined)[]) =>
  parts.reduce((sum, part) => sum + BigInt(part?.amount || 0), 0n);

/** A node of an earlier release gives no account, so its records are added up. */
export function accountOf({ account, order, deposit, dispute, refund }: Case): api.OrderAccount {
  if (account) return account;
  const price = deposit?.price ?? dispute?.price ?? order.price;
  const held = total([isClosed(order) ? deposit?.rest : order.price]);
  const paid = total((deposit ?? order).paid) - total([refund?.refunded]);
  const sum = (amount: bigint) => ({ currency: price?.currency ?? '', amount: String(amount) });
  return {
    price: sum(total([price])),
    earned: sum(paid),
    paid_out: sum(paid),
    returned: sum(total([price]) - held - paid),
    held: sum(held),
    returning: sum(0n),
  };
}

export interface Badge {
  text: string;
  tone?: 'good' | 'warn';
}

function depositBadge({ deposit, account, holding }: Case): Badge {
  if (deposit?.term_ends_ms && hasPassed(deposit.term_ends_ms))
    return { text: t('已到期，余款待结清', 'Ended, rest in escrow'), tone: 'warn' };
  if (holding?.renews && account?.from_ms && !hasPassed(account.from_ms)) return { text: t('已续订', 'Renewed') };
  return { text: deposit?.subscription ? t('订阅中', 'Subscribed') : t('预付款使用中', 'Deposit running') };
}

/** Nothing once the order holds no money and awaits no step. */
function openBadge(view: Case): Badge | undefined {
  if (isDisputed(view)) return { text: t('争议中', 'In dispute'), tone: 'warn' };
  if (holdsDeposit(view)) return depositBadge(view);
  const texts: Partial<Record<string, string>> = {
    FUNDED: t('待交付', 'Awaiting delivery'),
    DELIVERED: t('已交付', 'Delivered'),
    DELIVERY_ACCEPTED: t('已验收', 'Accepted'),
  };
  const text = texts[view.order.status];
  return text ? { text, tone: 'warn' } : undefined;
}

/** Only an order whose whole price stayed with the payees is called settled. */
export function badgesOf(view: Case): Badge[] {
  const { price, returned } = accountOf(view);
  const open = openBadge(view);
  if (total([returned])) {
    const text = returned.amount === price.amount ? t('已退款', 'Refunded') : t('部分退款', 'Partly refunded');
    return [...(open ? [open] : []), { text, tone: 'warn' }];
  }
  if (view.order.status === 'REFUNDED') return [{ text: t('已取消', 'Cancelled') }];
  return [open ?? { text: t('已结算', 'Settled'), tone: 'good' }];
}
