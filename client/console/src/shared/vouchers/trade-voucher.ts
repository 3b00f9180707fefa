// The voucher of one trade, for whoever may see it.
import { download, getBytes, status } from '../../frame';

/** Saves a page that a person can read and print, with the proof inside. `id` is an order or a row of the journal. */
export async function saveTradeVoucher(id: string): Promise<void> {
  // Pages that only offer a voucher need not wait for the cryptography.
  const [voucher, { coverSheet }] = await Promise.all([getBytes('/v1/proofs/trade', { id }), import('./cover')]);
  download(`${id}.voucher.html`, coverSheet(voucher, status.value?.chain_id ?? ''), 'text/html');
}
