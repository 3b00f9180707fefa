// One download from a seller's service, as docs/DELIVERY.md defines it. After a cut, it asks for the rest.
import { downloadAuthorization, fromHex } from '@sanquan/client';
import { queryText, status } from '../../frame';
import { openHasher, type Hasher } from '../../frame/fingerprint';
import { credentials } from '../../frame/session';
import { askSeller, sellerProblem, SellerProblem } from './seller';
import type { Spool } from './spool';

const PATIENCE_MS = 30_000;
const PAUSE_MS = 1000;
const CLOCK_ROUNDS = 3;

/** A file, and what entitles the reader to it. */
export interface Source {
  seller: string;
  asset: string;
  order?: string;
  grant?: string;
  use?: string;
}

const pause = () => new Promise((resume) => setTimeout(resume, PAUSE_MS));
const isBusy = (error: SellerProblem) => error.status === 429 || error.status === 503;

/** Throws unless the seller offers the file now. A service that is still hashing it gets some time. */
export async function probe(seller: string, asset: string, content: string): Promise<void> {
  await openHasher(); // Nobody should pay for a file that this browser cannot check.
  for (const deadline = Date.now() + PATIENCE_MS; ; await pause()) {
    try {
      await (await askSeller(seller, `/readyz${queryText({ asset, content })}`)).body?.cancel();
      return;
    } catch (error) {
      const mayWait = error instanceof SellerProblem && isBusy(error) && error.code !== 'SELLER_UNREACHABLE';
      if (!mayWait || Date.now() > deadline) throw error;
    }
  }
}

export class Transfer {
  received = 0;
  size?: number;
  private salt = '';
  private clockOffsetMs = 0;

  constructor(
    private readonly hasher: Hasher,
    readonly spool: Spool,
  ) {}

  /** Gives the file's fingerprint. It tries until nothing has arrived for half a minute, and a later call continues. */
  async run(source: Source, signal: AbortSignal, onProgress: () => void): Promise<string> {
    let deadline = Date.now() + PATIENCE_MS;
    let clockRounds = 0;
    while (this.received !== this.size) {
      try {
        await this.append(source, signal, () => {
          deadline = Date.now() + PATIENCE_MS;
          clockRounds = 0;
          onProgress();
        });
      } catch (error) {
        if (signal.aborted || !(error instanceof SellerProblem)) throw error;
        if (error.code === 'REQUEST_STALE' && error.timeMs && clockRounds++ < CLOCK_ROUNDS)
          this.clockOffsetMs = error.timeMs - Date.now();
        else if ((isBusy(error) || !error.status) && Date.now() < deadline) await pause();
        else throw error;
      }
    }
    return this.hasher.finish();
  }

  private async append(source: Source, signal: AbortSignal, onProgress: () => void): Promise<void> {
    const answer = await this.ask(source, signal);
    const reader = answer.body?.getReader();
    try {
      this.readHead(answer.headers);
      while (this.received !== this.size) {
        const piece = (await reader?.read().catch(() => undefined))?.value;
        if (!piece) throw sellerProblem('SELLER_UNREACHABLE');
        await this.spool.write(piece);
        this.hasher.update(piece);
        this.received += piece.length;
        onProgress();
      }
    } finally {
      await reader?.cancel().catch(() => undefined);
    }
  }

  private async ask({ seller, asset, ...right }: Source, signal: AbortSignal): Promise<Response> {
    if (!credentials.value || !status.value) throw sellerProblem('AUTHENTICATION_REQUIRED', 401);
    const target = `/v1/files/${asset}${queryText(right)}`;
    const range = this.received ? `bytes=${this.received}-` : '';
    const Authorization = await downloadAuthorization(
      { id: status.value.chain_id, hash: status.value.hash },
      credentials.value.signer,
      { seller, target, range, timeMs: Date.now() + this.clockOffsetMs },
    );
    return askSeller(seller, target, { headers: { Authorization, ...(range && { Range: range }) }, signal });
  }

  /** SECURITY: a salt of any length would let the seller move the file's first bytes into it. */
  private readHead(headers: Headers): void {
    const [size, salt] = [headers.get('X-Sanquan-Size') ?? '', headers.get('X-Sanquan-Salt') ?? ''];
    const isFirst = this.size === undefined;
    const isAsked =
      /^\d{1,15}$/.test(size) &&
      /^([0-9a-f]{64})?$/.test(salt) &&
      headers.get('Content-Length') === String(Number(size) - this.received) &&
      (isFirst || (Number(size) === this.size && salt === this.salt));
    if (!isAsked) throw sellerProblem('SELLER_ANSWER_INVALID', 502);
    if (isFirst) this.hasher.update(fromHex(salt));
    [this.size, this.salt] = [Number(size), salt];
  }
}
