// `sanquan console` on this computer, which keeps a seller's files and runs its delivery service.
import { keyAlgorithm, type wire } from '@sanquan/client';
import { explain, Problem, status, t } from '../../frame';
import { credentials } from '../../frame/session';
import { myId } from '../records/records';

const PIECE_BYTES = 1 << 20;

function sentenceOf(code: string): string {
  const own: Record<string, string> = {
    UNREACHABLE: t('本机的控制台程序没有应答。', 'The console program on this computer does not answer.'),
    FORBIDDEN: t(
      '只有启动控制台程序的用户才能通过它交付文件。',
      'Only the user who started the console program can deliver files through it.',
    ),
    WRONG_CONTENT: t('这不是登记的那份文件：指纹不符。', 'This is not the registered file: its fingerprint differs.'),
    IO: t('文件无法写入本机，请检查磁盘空间。', 'This computer cannot store the file. Check its free space.'),
  };
  return own[code] ?? explain(code);
}

async function askConsole<T>(path: string, body?: Blob): Promise<T> {
  // Under the page's own policy, a browser may hide the Origin that the console insists on.
  const request = { method: 'POST', body, referrerPolicy: 'same-origin' } as const;
  const answer = await fetch(`/delivery/${myId()}/${path}`, request).catch(() => undefined);
  if (answer?.ok) return answer.json();
  const { code = 'UNREACHABLE' } = (await answer?.json().catch(() => undefined)) ?? {};
  throw new Problem(answer?.status ?? 0, code, sentenceOf(code));
}

/** Whether the published service belongs to this computer. If so, it is started. */
export const startService = async () => (await askConsole<{ here: boolean }>('start')).here;

/** New keys for the seller to publish, with a free address on this computer. */
export const makeServiceKeys = () =>
  askConsole<{ key: wire.KeyRegistration; tls_key: string; address: string }>(
    `keys/${credentials.value?.signer.publicKey.algorithm ?? keyAlgorithm(status.value)}`,
  );

export const storeSample = (asset: string, sample: Blob) => askConsole(`samples/${asset}`, sample);

/** The console refuses a file that does not have the fingerprint `content`. */
export async function storeFile(
  asset: string,
  content: string,
  file: File,
  onProgress: (part: number) => void,
  shelf: 'files' | 'editions' = 'files',
) {
  if (file.size === 0) throw new Error(sentenceOf('WRONG_CONTENT'));
  for (let offset = 0; offset < file.size; offset += PIECE_BYTES) {
    onProgress(offset / file.size);
    await askConsole(`${shelf}/${asset}/${content}/${file.size}/${offset}`, file.slice(offset, offset + PIECE_BYTES));
  }
}
