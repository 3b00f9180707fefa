// The voucher of one trade, for whoever may see it.
import type { api } from '@sanquan/client';
import { date, download, get, getBytes, ledgerTime, money, Problem, status, t } from '../../frame';
import { accountOf } from '../records/order-account';

/** The proof ends at the settlement, so its cover must tell of later refunds. Some readers may see a trade, but not its order. */
async function loadRefundText(order: string): Promise<string | undefined> {
  const found = await get<api.OrderAnswer>(`/v1/market/orders/${order}`).catch((error: unknown) =>
    error instanceof Problem && error.status === 403 ? undefined : Promise.reject(error),
  );
  const account = found && accountOf(found);
  if (!account || !Number(account.returned.amount)) return undefined;
  const [day, price, back] = [date(ledgerTime()), money(account.price), money(account.returned)];
  return t(
    `截至${day}，下单价款 ${price} 中已有 ${back} 退回买方。退款不在本凭证的证明范围内。`,
    `By ${day}, ${back} of the ${price} ordered had been refunded. The proof in this voucher does not cover refunds.`,
  );
}

/** Saves a page that a person can read and print, with the proof inside. `id` is an order or a row of the journal. */
export async function saveTradeVoucher(id: string): Promise<void> {
  // Pages that only offer a voucher need not wait for the cryptography.
  const [voucher, { coverSheet }] = await Promise.all([getBytes('/v1/proofs/trade', { id }), import('./cover')]);
  const refunds = id.startsWith('O-') ? await loadRefundText(id) : undefined;
  download(`${id}.voucher.html`, coverSheet(voucher, status.value?.chain_id ?? '', refunds), 'text/html');
}
