// `sanquan console` on this computer, which keeps a seller's files and runs its delivery service.
import { keyAlgorithm, type wire } from '@sanquan/client';
import { explain, Problem, status, t } from '../../frame';
import { credentials } from '../../frame/session';
import { myId } from '../records/records';
import { saltHeader } from '../forms/salt';
import { wrongFileText, type Keeper } from './upload';

const PIECE_BYTES = 1 << 20;

function sentenceOf(code: string): string {
  const own: Record<string, string> = {
    UNREACHABLE: t('本机的控制台程序没有应答。', 'The console program on this computer does not answer.'),
    FORBIDDEN: t(
      '只有启动控制台程序的用户才能通过它交付文件。',
      'Only the user who started the console program can deliver files through it.',
    ),
    WRONG_CONTENT: wrongFileText(),
    IO: t('文件无法写入本机，请检查磁盘空间。', 'This computer cannot store the file. Check its free space.'),
  };
  return own[code] ?? explain(code);
}

async function askConsole<T>(path: string, body?: Blob, headers?: Record<string, string>): Promise<T> {
  // Under the page's own policy, a browser may hide the Origin that the console insists on.
  const request = { method: 'POST', body, headers, referrerPolicy: 'same-origin' } as const;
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

/** It cannot say what it has, so each upload begins anew. A copy within one computer is quick. */
export const localKeeper: Keeper = {
  pieceBytesMax: PIECE_BYTES,
  async takePiece({ asset, content, file, isEdition }, offset, piece) {
    if (piece.size)
      await askConsole(
        `${isEdition ? 'editions' : 'files'}/${asset}/${content}/${file.size}/${offset}`,
        piece,
        saltHeader(content),
      );
    return { received: offset + piece.size, isStored: offset + piece.size === file.size };
  },
  takeSample: (asset, { bytes }) => askConsole(`samples/${asset}`, bytes),
  mayRecover: () => false,
};
