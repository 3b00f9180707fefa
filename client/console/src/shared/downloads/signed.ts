// A request to a delivery service in the reader's name.
import { downloadAuthorization } from '@sanquan/client';
import { status } from '../../frame';
import { credentials } from '../../frame/session';
import { askSeller, sellerProblem, SellerProblem, type SellerOptions } from './seller';

/** It is signed again, once, if the service's clock differs from the browser's. */
export async function askSigned(seller: string, target: string, options: SellerOptions = {}): Promise<Response> {
  const signer = credentials.value?.signer;
  if (!signer || !status.value) throw sellerProblem('AUTHENTICATION_REQUIRED', 401);
  const [chain, range] = [{ id: status.value.chain_id, hash: status.value.hash }, options.headers?.Range ?? ''];
  const askAt = async (timeMs: number) => {
    const Authorization = await downloadAuthorization(chain, signer, { seller, target, range, timeMs });
    return askSeller(seller, target, { ...options, headers: { ...options.headers, Authorization } });
  };
  return askAt(Date.now()).catch((error: unknown) => {
    if (error instanceof SellerProblem && error.code === 'REQUEST_STALE' && error.timeMs) return askAt(error.timeMs);
    throw error;
  });
}
