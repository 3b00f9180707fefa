// Asks the node for vouchers, for files that enclose many of them.
import { verifyVoucher } from '@sanquan/client';
import { getBytes, Problem, type Query, status } from '../../frame';

const [TRIES_MAX, PAUSE_MS] = [100, 300];

export const chain = () => status.value?.chain_id ?? '';
export const pause = () => new Promise((resolve) => setTimeout(resolve, PAUSE_MS));

/** Many vouchers meet the node's rate limit, and a new record is provable only a block later. The past never changes. */
export async function prove(what: string, query?: Query): Promise<Uint8Array> {
  const awaitsRecord = what === 'state' && !query?.at;
  for (let tries = 1; ; tries++) {
    try {
      const voucher = await getBytes(`/v1/proofs/${what}`, query);
      if (!awaitsRecord || tries === TRIES_MAX || verifyVoucher(voucher, chain()).fact.kind === 'held') return voucher;
    } catch (error) {
      if (!(error instanceof Problem && error.status === 429) || tries === TRIES_MAX) throw error;
    }
    await pause();
  }
}
