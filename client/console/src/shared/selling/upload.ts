// The uploads of this tab, by asset. They go on while the reader looks at other pages.
import { shallowReactive, watch } from 'vue';
import { errorText, me, Problem, revision, t } from '../../frame';
import type { Sample } from '../samples/consent';

export interface Parcel {
  asset: string;
  /** The keeper refuses a file with another fingerprint. */
  content: string;
  file: Blob;
  isEdition?: boolean;
}

/** Whoever keeps a seller's files and delivers them: this computer, or a host. */
export interface Keeper {
  host?: string;
  pieceBytesMax: number;
  /** Answers how much of the file it has. An empty piece only asks. */
  takePiece(parcel: Parcel, offset: number, piece: Blob): Promise<{ received: number; isStored: boolean }>;
  takeSample(asset: string, sample: Sample): Promise<unknown>;
  /** Whether the same piece may succeed later. */
  mayRecover(problem: Problem): boolean;
}

export interface Upload {
  keeper: Keeper;
  parcel: Parcel;
  state: 'running' | 'waiting' | 'paused' | 'failed';
  received: number;
  failure?: string;
}

const PIECE_BYTES_FIRST = 128 << 10;
const PIECE_BYTES_MIN = 4 << 10;
const PIECE_MS_MAX = 8000;
/** Pieces are cut to take about this long, so that a slow line shows progress and a cut loses little. */
const PIECE_MS = 2000;
const RETRY_MS = 1000;
const PATIENCE_MS = 60_000;

export const uploads = shallowReactive(new Map<string, Upload>());
export const isUnderWay = (upload?: Upload) => upload?.state === 'running' || upload?.state === 'waiting';

export const wrongFileText = () =>
  t('这不是登记的那份文件：指纹不符。', 'This is not the registered file: its fingerprint differs.');

async function patiently<T>(keeper: Keeper, send: () => Promise<T>, onWait?: () => void): Promise<T> {
  for (const deadline = Date.now() + PATIENCE_MS; ; ) {
    try {
      return await send();
    } catch (error) {
      if (!(error instanceof Problem && keeper.mayRecover(error)) || Date.now() > deadline) throw error;
      onWait?.();
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}

export const storeSample = (keeper: Keeper, asset: string, sample: Sample) =>
  patiently(keeper, () => keeper.takeSample(asset, sample));

/** A piece that is lost is sent again shorter. */
function sendPiece(upload: Upload, piece: Blob) {
  const show = (state: Upload['state']) => isUnderWay(upload) && (upload.state = state);
  async function send() {
    if (!isUnderWay(upload)) throw new Error(t('上传已暂停。', 'The upload is paused.'));
    const answer = await upload.keeper.takePiece(upload.parcel, upload.received, piece);
    show('running');
    return { ...answer, sent: piece.size };
  }
  return patiently(upload.keeper, send, () => {
    show('waiting');
    piece = piece.slice(0, Math.max(piece.size >> 2, PIECE_BYTES_MIN));
  });
}

async function sendPieces(upload: Upload, onProgress?: (part: number) => void): Promise<void> {
  const { file } = upload.parcel;
  if (file.size === 0) throw new Error(wrongFileText());
  for (let length = 0; ; ) {
    const startMs = Date.now();
    const { received, isStored, sent } = await sendPiece(upload, file.slice(upload.received, upload.received + length));
    if (isStored) return;
    upload.received = received;
    onProgress?.(received / file.size);
    const tookMs = Date.now() - startMs;
    // Tiny pieces help a slow line, but would only burden a host that is slow to answer.
    const shorter = sent > PIECE_BYTES_FIRST || tookMs > PIECE_MS_MAX ? sent >> 1 : sent;
    const next = (tookMs < PIECE_MS ? 2 * sent : shorter) || PIECE_BYTES_FIRST;
    length = Math.min(Math.max(next, PIECE_BYTES_MIN), upload.keeper.pieceBytesMax);
  }
}

export function pauseUpload(asset: string): void {
  const upload = uploads.get(asset);
  if (upload && isUnderWay(upload)) upload.state = 'paused';
}

/** Sends what the keeper lacks. It throws after a failure or a pause, and another call then continues. */
export async function storeFile(keeper: Keeper, parcel: Parcel, onProgress?: (part: number) => void): Promise<void> {
  const upload = shallowReactive<Upload>({ keeper, parcel, state: 'running', received: 0 });
  pauseUpload(parcel.asset);
  uploads.set(parcel.asset, upload);
  try {
    await sendPieces(upload, onProgress);
    if (uploads.get(parcel.asset) === upload) uploads.delete(parcel.asset);
  } catch (error) {
    if (isUnderWay(upload)) Object.assign(upload, { state: 'failed', failure: errorText(error) });
    throw error;
  } finally {
    revision.value++;
  }
}

/** For a page with an UploadProgress, which shows the failure. Resolves to whether the file is stored. */
export const startUpload = (keeper: Keeper, parcel: Parcel) =>
  storeFile(keeper, parcel).then(
    () => true,
    () => false,
  );

watch(
  () => me.value?.id,
  () => {
    [...uploads.keys()].forEach(pauseUpload);
    uploads.clear();
  },
);
// After a reload the reader would have to choose the file again, so the browser asks first.
addEventListener('beforeunload', (event) => [...uploads.values()].some(isUnderWay) && event.preventDefault());
