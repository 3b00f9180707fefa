// A renewal needs a recorded delivery, although the running licence already gives its buyer the same file.
import { queryText } from '../../frame';
import { loadOrderView } from '../orders/view';
import { askSigned } from './signed';

const PATIENCE_MS = 15_000;

/** Has the service record the delivery by asking for one byte. False if the order needs an ordinary download. */
export async function deliverWithoutFile(id: string): Promise<boolean> {
  try {
    const { order, onlyExtends } = await loadOrderView(id);
    if (!onlyExtends) return false;
    const options = { headers: { Range: 'bytes=0-0' }, signal: AbortSignal.timeout(PATIENCE_MS) };
    const answer = await askSigned(order.seller, `/v1/files/${order.asset}${queryText({ order: id })}`, options);
    await answer.body?.cancel();
    return true;
  } catch {
    return false; // The download tries again, and says what is wrong.
  }
}
