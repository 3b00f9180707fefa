// The way to whoever keeps papers: a portal, or `sanquan console` on this computer. docs/reference/papers.md has the routes.
import { explain, language, Problem, t, visible } from '../../frame';
import { forwarded } from '../../frame/pulse';
import { credentials } from '../../frame/session';

export interface Keeper {
  /** A paper on this `computer` reaches only those who use the same profile. */
  place: 'portal' | 'computer';
  url: string;
  bytes_max: number;
  days: number;
}

const TIMEOUT_MS = 600_000;

/** With a body it posts. `path` begins with a topic. */
export async function askKeeper(path: string, body?: string | Uint8Array, query?: Record<string, string>) {
  const method = body === undefined ? 'GET' : 'POST';
  const words = new URLSearchParams(query).toString().replaceAll('+', '%20');
  const target = `/portal/papers${path && `/${path}`}${words && `?${words}`}`;
  const [kind, subject] = path.split('/');
  const as = path ? credentials.value : undefined;
  const headers = new Headers({ 'Accept-Language': language.value });
  if (as) headers.set('Authorization', await as.authorise(method, target, body ?? ''));
  // The keeper has no key. With this signature it asks a node whether the reader has a part in the order.
  if (as && kind === 'order')
    headers.set('X-Sanquan-Standing', await as.authorise('GET', `/v1/market/orders/${subject}`, ''));
  const answer = await fetch(target, {
    method,
    headers,
    body: body as BodyInit | undefined,
    cache: 'no-store',
    referrerPolicy: 'same-origin',
    signal: AbortSignal.timeout(TIMEOUT_MS),
  }).catch(() => undefined);
  if (answer?.ok) return answer;
  const { code = 'UNREACHABLE', detail = '' } = (await answer?.json().catch(() => undefined)) ?? {};
  // A web server in front of the portal may take less than the portal does.
  if (answer?.status === 413)
    throw new Problem(
      413,
      'TOO_LONG',
      t('文件过大，请压缩后重试。', 'The file is too large. Compress it, and try again.'),
    );
  if (!answer || answer.status >= 500)
    throw new Problem(
      answer?.status ?? 0,
      code,
      t('暂时无法收发材料，请稍后重试。', 'Papers cannot be sent or read just now. Try again later.'),
      detail,
    );
  // The keeper words its own refusals for people.
  const sentence = [401, 429].includes(answer.status) ? '' : visible(detail);
  throw new Problem(answer.status, code, sentence || explain(code), detail);
}

let described: Promise<Keeper | undefined> | undefined;

/** Nobody keeps papers at a node, or for a reader whose key is not in this browser. */
export async function loadKeeper(): Promise<Keeper | undefined> {
  if (!forwarded.value || !credentials.value) return undefined;
  return (described ??= askKeeper('').then(
    (answer): Promise<Keeper> => answer.json(),
    (error: Problem) => {
      if (error.status === 404) return undefined;
      described = undefined;
      throw error;
    },
  ));
}
