// A seller's delivery service. A browser cannot pin its TLS key, so the portal or `sanquan console` does that and forwards the request.
import { computed } from 'vue';
import { explain, language, Problem, t } from '../../frame';
import { forwarded } from '../../frame/pulse';

/** False when a node serves this page, because a node forwards nothing. */
export const reachesSellers = computed(() => forwarded.value !== undefined);

/** A refusal by the service or the forwarder. */
export class SellerProblem extends Problem {
  /** The service's clock, if it found the request's time wrong. */
  timeMs?: number;
}

export const sellerProblem = (code: string, status = 0) => new SellerProblem(status, code, explain(code));

export interface SellerOptions {
  headers?: Record<string, string>;
  signal?: AbortSignal;
  /** Makes the request a POST. */
  body?: Blob;
}

/** `target` is the path and query on the seller's service. The answer's body is a stream. */
export async function askSeller(
  seller: string,
  target: string,
  { headers = {}, signal, body }: SellerOptions = {},
): Promise<Response> {
  const answer = await fetch(`/sellers/${encodeURIComponent(seller)}${target}`, {
    headers: { 'Accept-Language': language.value, ...headers },
    // Under the page's own policy, a browser may hide the Origin that the server checks.
    ...(body && { method: 'POST', body, referrerPolicy: 'same-origin' }),
    cache: 'no-store',
    signal,
  }).catch(() => Promise.reject(signal?.aborted ? signal.reason : sellerProblem('SELLER_UNREACHABLE')));
  if (answer.ok) return answer;
  // SECURITY: the seller chooses the text of a refusal, so only a code that we know is shown.
  const { code, detail, time_ms } = (await answer.json().catch(() => undefined)) ?? {};
  if (code === 'FORBIDDEN' && String(detail).includes('private_services'))
    throw new SellerProblem(
      answer.status,
      code,
      t(
        '门户尚未开通到该文件服务器的连接，请联系门户运营方。',
        'The portal is not set up to reach this file server. Tell the portal’s operator.',
      ),
    );
  const isKnown = typeof code === 'string' && explain(code) !== code;
  throw Object.assign(sellerProblem(isKnown ? code : 'SELLER_ANSWER_INVALID', answer.status), {
    timeMs: Number(time_ms) || undefined,
  });
}
