// Reads from the server of this page, as the signed-in party if there is one.
import type { api, Retyped } from '@sanquan/client';
import { isCatchingUp } from './agreement';
import { noteBlock } from './clock';
import { download } from './download';
import { count, dateTime } from './format';
import { explain, language, t } from './language';
import { queryText, type Query } from './route';
import { credentials, rebuffs } from './session';
import { status } from './state';

const TIMEOUT_MS = 30_000;
/** As in ledger/base/report_time.h. */
const REPORT_TIMEOUT_MS = 620_000;
const REPORT_TARGET = /^\/v1\/(reports\/|books\/|deals\?.*table=sums)/;
const RETRY_MS = 500;
/** The slowest line on which a portal still takes a body. */
const SLOW_BYTES_PER_MS = 2;

/** A refusal by the node, or with status 0 its silence. */
export class Problem extends Error {
  override name = 'Problem';
  constructor(
    readonly status: number,
    readonly code: string,
    message: string,
    /** The node's own words, which are English and meant for programmers. */
    readonly detail = '',
  ) {
    super(message);
  }
}

export const lacksHistory = (error: unknown) =>
  error instanceof Problem && ['HISTORY_PRUNED', 'HISTORY_LOST'].includes(error.code);

/** A report with one type of row for each of its tables. The API document leaves rows open. */
export type TablesOf<Rows extends object[]> = Retyped<
  api.Tables,
  'tables',
  { [N in keyof Rows]: Retyped<api.Table, 'rows', Rows[N][]> }
>;

export type Loss = api.HistoryLost;

export function lossText(loss: Loss): string {
  const [last, time] = [count(Number(loss.first_block) - 1), dateTime(loss.time_ms)];
  return t(
    `${time} 之前的历史（区块 1 至 ${last}）已登记为丢失，只能查询此后的记录。`,
    `The history before ${time} (blocks 1 to ${last}) is recorded as lost. Only later records can be found.`,
  );
}

/** `as` signs in place of the reader. */
export async function request(
  method: string,
  target: string,
  body?: string,
  as = credentials.value,
  deadline = Date.now() + TIMEOUT_MS,
): Promise<Response> {
  const headers = new Headers({ 'Accept-Language': language.value });
  if (body) headers.set('Content-Type', 'application/json');
  if (as) headers.set('Authorization', await as.authorise(method, target, body ?? ''));
  const patience = REPORT_TARGET.test(target) ? REPORT_TIMEOUT_MS : TIMEOUT_MS;
  const answer = await fetch(target, {
    method,
    headers,
    body,
    cache: 'no-store',
    referrerPolicy: 'same-origin', // Otherwise a browser may hide the Origin that a portal insists on.
    signal: AbortSignal.timeout(patience + Math.ceil((body?.length ?? 0) / SLOW_BYTES_PER_MS)),
  }).catch(() => {
    throw new Problem(
      0,
      'UNREACHABLE',
      t('节点没有应答，请检查连接后重试。', 'The node does not answer. Check your connection and try again.'),
    );
  });
  if (answer.ok) return answer;
  const {
    code = `HTTP ${answer.status}`,
    detail,
    history_lost,
  }: Partial<api.Problem> = await answer.json().catch(() => ({}));
  if (code === 'AUTHENTICATION_FAILED') rebuffs.value++;
  // A node answers so while it builds an index, and until the next block makes a result provable.
  if (['TIMEOUT', 'NOT_SEALED'].includes(code) && method === 'GET' && Date.now() < deadline) {
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    return request(method, target, body, as, deadline);
  }
  // The record may stand in a block that this node lacks.
  if (answer.status === 404 && isCatchingUp(status.value))
    throw new Problem(
      503,
      'NODE_BEHIND',
      t(
        '本节点落后于账本，无法确定该记录是否存在。请稍后重试。',
        'This node is behind the ledger, and cannot tell whether the record exists. Try again later.',
      ),
    );
  if (history_lost) throw new Problem(answer.status, 'HISTORY_LOST', lossText(history_lost), detail);
  throw new Problem(answer.status, code, explain(code), detail);
}

/** An earlier node raises no alerts about deals, and refuses the parameter that asks for them. */
export const getResponse = (path: string, query?: Query): Promise<Response> =>
  request('GET', path + queryText(query)).catch((error: unknown) => {
    if (query?.deals && error instanceof Problem && error.code === 'BAD_REQUEST')
      return getResponse(path, { ...query, deals: undefined });
    throw error;
  });
export async function get<T>(path: string, query?: Query): Promise<T> {
  const answer = await (await getResponse(path, query)).json();
  noteBlock(answer?.stamp?.time_ms);
  return answer;
}
export const getBytes = async (path: string, query?: Query) =>
  new Uint8Array(await (await getResponse(path, query)).arrayBuffer());
export const post = async <T>(path: string, json: unknown): Promise<T> =>
  (await request('POST', path, JSON.stringify(json))).json();

/** Follows the cursor until the list ends or has at least `max` items. */
export async function getAll<Page extends { next_cursor?: string }, T>(
  path: string,
  itemsOf: (page: Page) => T[],
  query?: Query,
  max = 2000,
): Promise<T[]> {
  const items: T[] = [];
  let cursor: string | undefined;
  do {
    const page = await get<Page>(path, { limit: 500, ...query, cursor });
    items.push(...itemsOf(page));
    cursor = page.next_cursor;
  } while (cursor && items.length < max);
  return items;
}

export async function downloadProof(name: string, path: string, query?: Query): Promise<void> {
  download(name, await getBytes(path, query));
}
