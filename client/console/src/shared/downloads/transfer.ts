// The client's download, with the browser's way to the seller and its place for the bytes.
import { fromHex, SanquanError, SellerRequests, type PartFile, type SellerRequest, type Source } from '@sanquan/client';
import { language, status, t } from '../../frame';
import { openHasher, type Hasher } from '../../frame/fingerprint';
import { credentials } from '../../frame/session';
import { askSeller, sellerProblem, SellerProblem } from './seller';
import { askSigned } from './signed';
import type { Spool } from './spool';

/** A `target` takes the place of the buyers' path, as for a seller that fetches its own file from a host. */
export type FileSource = Source & { target?: string };

async function* answerOf(
  source: FileSource,
  { target, headers, signal, onHead }: SellerRequest,
): AsyncGenerator<Uint8Array> {
  const ask = source.target ? askSigned : askSeller;
  const answer = await ask(source.seller, source.target ?? target, { headers, signal });
  const reader = answer.body?.getReader();
  // A cut only ends the pieces. The client notices what is missing, and asks for it.
  const next = async () => (await reader?.read().catch(() => undefined))?.value;
  try {
    await onHead(answer.headers);
    for (let piece = await next(); piece; piece = await next()) yield piece;
  } finally {
    await reader?.cancel().catch(() => undefined);
  }
}

/** The client repeats a request only after an error of its own class, so the code `endsAt` is never waited for. */
function requestsFor(
  source: FileSource,
  { signal, endsAt }: { signal?: AbortSignal; endsAt?: string },
): SellerRequests {
  if (!status.value) throw sellerProblem('UNREACHABLE');
  async function* way(request: SellerRequest) {
    try {
      yield* answerOf(source, request);
    } catch (error) {
      if (!(error instanceof SellerProblem) || error.code === endsAt) throw error;
      throw Object.assign(new SanquanError(error.code, error.message), {
        status: error.status,
        problem: { time_ms: error.timeMs },
      });
    }
  }
  const chain = { id: status.value.chain_id, hash: status.value.hash };
  return new SellerRequests(
    { chain, language: language.value, signer: credentials.value?.signer, way, signal },
    source,
  );
}

/** Throws unless the seller offers the file now. A service that is still hashing it gets some time. */
export async function probe(seller: string, asset: string, content: string): Promise<void> {
  await openHasher(); // Nobody should pay for a file that this browser cannot check.
  await requestsFor({ seller, asset, content }, { endsAt: 'SELLER_UNREACHABLE' })
    .probe()
    .catch((error: unknown) => {
      // A service answers this question to anybody, so the refusal is the portal's.
      if (!(error instanceof SanquanError) || error.code !== 'FORBIDDEN') throw error;
      throw new Error(
        t(
          '卖方公布的是内网地址，本门户网站无法连接。请联系交易中心。',
          'The seller has published a private address, which this portal does not connect to. Tell the exchange.',
        ),
      );
    });
}

/** A file on its way. It is hashed as it arrives, so it can only grow; a seller that contradicts itself ends it. */
export class Transfer implements PartFile {
  held = 0;
  size?: number;
  salt = '';

  constructor(
    private readonly hasher: Hasher,
    readonly spool: Spool,
  ) {}

  /** Gives the file's fingerprint. After a failure, a later call continues. */
  async run(source: FileSource, signal: AbortSignal, onProgress: () => void): Promise<string> {
    await requestsFor(source, { signal }).download(this, onProgress);
    return this.hasher.finish();
  }

  announce(size: number, salt: string): void {
    if (this.size === undefined) this.hasher.update(fromHex(salt));
    else if (size !== this.size || salt !== this.salt) throw sellerProblem('SELLER_ANSWER_INVALID', 502);
    [this.size, this.salt] = [size, salt];
  }

  async write(position: number, chunk: Uint8Array): Promise<void> {
    const piece = chunk.subarray(this.held - position);
    await this.spool.write(piece);
    this.hasher.update(piece);
    this.held += piece.length;
  }

  truncate(length: number): void {
    if (length !== this.held) throw sellerProblem('SELLER_ANSWER_INVALID', 502);
  }
}
