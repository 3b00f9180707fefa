// The signed-in seller's storage at a host, which delivers for sellers without a server. See docs/reference/delivery-protocol.md.
import { Problem, sizeText, t } from '../../frame';
import { sellerProblem } from '../downloads/seller';
import { askSigned } from '../downloads/signed';
import { myId, RECORDS_MAX } from '../records/records';
import { saltHeader } from '../forms/salt';
import { wrongFileText, type Keeper } from './upload';

const PIECE_BYTES_MAX = 4 << 20;
const PIECE_TIMEOUT_MS = 50_000;
// BOUND: a page lists 500 files.
const ANSWER_BYTES_MAX = 256 << 10;

export interface HostedFile {
  asset: string;
  content: string;
  kind: 'file' | 'sample' | 'unfinished';
  size: string;
  received: string;
}

export interface HostedStorage {
  quota: string;
  used: string;
  /** How long the host keeps files after the seller has left. */
  keep_ms: string;
  files: HostedFile[];
  next_cursor?: string;
}

export const storagePath = (...parts: (string | number)[]) =>
  `/v1/uploads/${[myId(), ...parts].map(encodeURIComponent).join('/')}`;

/** The codes' own sentences speak to a buyer. */
function inSellersWords(error: unknown): Problem {
  const { status, code, message } = error instanceof Problem ? error : sellerProblem('SELLER_UNREACHABLE');
  const own: Record<string, string> = {
    SELLER_UNREACHABLE: t('代存方暂无应答，请稍后重试。', 'The host does not answer. Try again later.'),
    WRONG_CONTENT: wrongFileText(),
  };
  return new Problem(status, code, own[code] ?? message);
}

async function askHost<T>(host: string, path: string, body?: Blob, headers?: Record<string, string>): Promise<T> {
  try {
    const answer = await askSigned(host, path, { body, headers, signal: AbortSignal.timeout(PIECE_TIMEOUT_MS) });
    if (Number(answer.headers.get('Content-Length')) <= ANSWER_BYTES_MAX) return await answer.json();
    await answer.body?.cancel();
    throw sellerProblem('SELLER_ANSWER_INVALID');
  } catch (error) {
    throw inSellersWords(error);
  }
}

export const hostKeeper = (host: string): Keeper => ({
  host,
  pieceBytesMax: PIECE_BYTES_MAX,
  async takePiece({ asset, content, file }, offset, piece) {
    const path = storagePath('files', asset, content, file.size, offset);
    const answer = await askHost<{ received: string; stored: boolean }>(host, path, piece, saltHeader(content));
    const received = Number(answer.received);
    if (!answer.stored && !(received >= 0 && received <= file.size)) throw sellerProblem('SELLER_ANSWER_INVALID');
    return { received, isStored: answer.stored };
  },
  takeSample: (asset, { digest, bytes }) => askHost(host, storagePath('samples', asset, digest), bytes),
  // The host's node may not have seen the seller's signature yet.
  mayRecover: ({ code, status }) =>
    ['SELLER_UNREACHABLE', 'NOT_HOSTED'].includes(code) || status === 429 || status > 500,
});

export async function loadStorage(host: string): Promise<HostedStorage> {
  const storage = await askHost<HostedStorage>(host, storagePath());
  for (let page = storage; page.next_cursor && page.files.length && storage.files.length < RECORDS_MAX; ) {
    page = await askHost<HostedStorage>(host, storagePath('after', page.next_cursor));
    storage.files.push(...page.files);
  }
  return storage;
}

/** Without a file it removes all, which a host does only for a seller that has left. */
export const removeHosted = (host: string, file?: HostedFile) =>
  askHost(host, storagePath('remove', ...(file ? [file.asset, file.content] : [])), new Blob());

export function quotaText(storage: HostedStorage): string {
  const [used, quota] = [sizeText(Number(storage.used)), sizeText(Number(storage.quota))];
  return t(`代存空间已用 ${used}，共 ${quota}。`, `You use ${used} of your ${quota}.`);
}

/** Says so if the file does not fit. An upload that has begun has its room already. */
export function checkRoom(storage: HostedStorage | undefined, content: string, size = 0): string | false {
  if (!storage || storage.files.some((file) => file.content === content)) return false;
  const freeBytes = Math.max(Number(storage.quota) - Number(storage.used), 0);
  const [needed, free] = [sizeText(size), sizeText(freeBytes)];
  return (
    size > freeBytes &&
    t(
      `文件有 ${needed}，代存空间只剩 ${free}。请在“代存文件”中删除不用的文件，或请代存方扩容。`,
      `The file has ${needed}, and only ${free} are free. Delete some on Hosted files, or ask the host for more room.`,
    )
  );
}
