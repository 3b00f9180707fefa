// What a buyer asks of a seller's service. Node.js and the console each bring their own way to it, and their own storage.
import type { Chain } from "../crypto/digest.js";
import { downloadAuthorization, type Signer } from "../crypto/signer.js";
import { attempt, check, SanquanError } from "../error.js";
import { backOff, collect, parseJson, type Query, targetOf } from "../http/nodes.js";
import { hasCode, PATIENCE_MS } from "./session.js";
import { segment } from "./values.js";

/** A file, and what entitles us to it. The open channel and a new owner need neither an order nor a grant. */
export type Source = {
  seller: string;
  asset: string;
  content: string;
  order?: string;
  grant?: string;
  use?: string;
  isOwner?: boolean;
  /** Asks for this edition instead of what the order delivered. */
  edition?: number;
};

export interface SellerRequest {
  /** The path and the query, exactly as they are signed. */
  target: string;
  headers: Record<string, string>;
  signal?: AbortSignal;
  /** Must be awaited with the headers of a successful answer, before its first chunk. */
  onHead: (headers: Headers) => void | Promise<void>;
}

/** Sends a GET to the seller. It throws a `SanquanError`: the seller's refusal, or SELLER_UNREACHABLE. */
export type SellerWay = (request: SellerRequest) => AsyncIterable<Uint8Array>;

export interface SellerLink {
  chain: Chain;
  language: string;
  signer?: Signer;
  way: SellerWay;
  /** Half a minute by default. */
  patienceMs?: number;
  signal?: AbortSignal;
}

/** The beginning of a file, which a download completes. Its owner checks the fingerprint afterwards. */
export interface PartFile {
  /** How many bytes it has. */
  readonly held: number;
  /** What the seller has announced, if anything. */
  readonly size?: number;
  announce(size: number, salt: string): void | Promise<void>;
  /** `position` is `held`, except that a part which is already complete gets its last byte again. */
  write(position: number, chunk: Uint8Array): void | Promise<void>;
  truncate(length: number): void | Promise<void>;
}

type Progress = (received: number, size: number) => void;

const CLOCK_ROUNDS = 3;

/** The file's size and salt, provided that the body is exactly the range that we asked for. */
function readHead(headers: Headers, first: number, last?: number): { size: number; salt: string; end: number } {
  const [size, salt] = [headers.get("X-Sanquan-Size") ?? "", headers.get("X-Sanquan-Salt") ?? ""];
  const end = last === undefined ? Number(size) : last + 1;
  // SECURITY: a salt of any length would let the seller move the file's first bytes into it.
  check(
    /^\d{1,15}$/.test(size) && /^([0-9a-f]{64})?$/.test(salt) && headers.get("Content-Length") === String(end - first),
    "SELLER_ANSWER_INVALID",
    "the seller's answer is not the range that we asked for",
  );
  return { size: Number(size), salt, end };
}

/** Signed requests about one file. Each keeps trying until nothing new has arrived for `patienceMs`. */
export class SellerRequests {
  private clockOffsetMs = 0;
  private deadline = 0;
  private furthest = 0;

  constructor(
    private readonly link: SellerLink,
    protected readonly source: Source,
  ) {}

  /** Throws unless the seller offers the asset now. We ask before we pay. */
  probe(): Promise<void> {
    const { asset, content } = this.source;
    const target = targetOf({ path: "/readyz", query: { asset, content: content || undefined } });
    return this.patiently(() => this.expectAnswer(this.request(target)));
  }

  /** Has the seller record the delivery of an order of calls. */
  askForCalls(): Promise<void> {
    return this.patiently(async () => this.expectAnswer(await this.fileRequest("", { calls: 1 })));
  }

  /** Empty for a service that is too old to describe them. We say who we are only if the listing is not public. */
  async loadRoutes(listing: string, isSigned = false): Promise<{ routes?: unknown }> {
    const target = targetOf({ path: `/v1/routes/${segment(this.source.asset)}`, query: { listing } });
    try {
      const answer = await this.patiently(async () =>
        collect(this.link.way(isSigned ? await this.signed(this.request(target)) : this.request(target))),
      );
      const published = attempt(() => parseJson<object>(answer));
      check(published, "SELLER_ANSWER_INVALID", "the seller's description of its routes is not a JSON object");
      return published;
    } catch (error) {
      if (hasCode(error, "FORBIDDEN") && !isSigned) return this.loadRoutes(listing, true);
      if (hasCode(error, "NO_SUCH_RESOURCE")) return {};
      throw error;
    }
  }

  /** Asks for what the part lacks, and again after each cut. */
  async download(part: PartFile, progress?: Progress): Promise<void> {
    const { use } = this.source;
    const append = (last?: number) => this.patiently(() => this.append(part, progress, last));
    try {
      // A use covers less than twice the file. With one byte safe, all the rest can be lost once and still be fetched again.
      if (use && part.held === 0) await append(0);
      if (!use || part.held !== part.size) await append();
    } catch (error) {
      // The file is empty, or shorter than the partial one.
      if (!(error instanceof SanquanError && error.status === 416)) throw error;
      await part.truncate(0);
      await append();
    }
  }

  private async append(part: PartFile, progress?: Progress, last?: number): Promise<void> {
    // Asking for the last byte again has the delivery recorded.
    const first = part.held < (part.size ?? 0) ? part.held : Math.max(part.held - 1, 0);
    const request = await this.fileRequest(first || last !== undefined ? `bytes=${first}-${last ?? ""}` : "");
    let [position, head] = [first, { size: 0, salt: "", end: 0 }];
    const onHead = (headers: Headers) => {
      head = readHead(headers, first, last);
      return part.announce(head.size, head.salt);
    };
    for await (const chunk of this.link.way({ ...request, onHead })) {
      check(position + chunk.length <= head.end, "SELLER_ANSWER_INVALID", "the seller sent more than it announced");
      await part.write(position, chunk);
      position += chunk.length;
      // Patience counts from the next failure, even if that is a stall.
      if (position > this.furthest) [this.furthest, this.deadline] = [position, Infinity];
      progress?.(position, head.size);
    }
    check(
      position === head.end,
      "SELLER_UNREACHABLE",
      `${this.source.seller} stopped sending; repeat the call to continue`,
    );
    if (part.held > position) await part.truncate(position);
  }

  private async expectAnswer(request: SellerRequest): Promise<void> {
    const answer = this.link.way(request)[Symbol.asyncIterator]();
    await answer.next();
    await answer.return?.();
  }

  protected async patiently<T>(ask: () => Promise<T>): Promise<T> {
    this.deadline = this.nextDeadline();
    for (let failures = 0, clockRounds = 0; ; ) {
      try {
        this.link.signal?.throwIfAborted();
        return await ask();
      } catch (error) {
        this.link.signal?.throwIfAborted();
        if (!(error instanceof SanquanError)) throw error;
        this.deadline = Math.min(this.deadline, this.nextDeadline());
        const serverMs = Number((error.problem as { time_ms?: string } | undefined)?.time_ms);
        const mayRecover = error.code === "SELLER_UNREACHABLE" || error.status === 429 || error.status === 503;
        clockRounds = error.code === "REQUEST_STALE" ? clockRounds + 1 : 0;
        if (clockRounds > 0 && clockRounds <= CLOCK_ROUNDS && serverMs) this.clockOffsetMs = serverMs - Date.now();
        else if (mayRecover && Date.now() < this.deadline) await backOff(failures++);
        else throw error;
      }
    }
  }

  private nextDeadline(): number {
    return Date.now() + (this.link.patienceMs ?? PATIENCE_MS);
  }

  protected request(target: string): SellerRequest {
    const { language, signal } = this.link;
    return { target, headers: { "Accept-Language": language }, signal, onHead: () => undefined };
  }

  private async fileRequest(range: string, more?: Query): Promise<SellerRequest> {
    const { asset, order, grant, use, isOwner, edition } = this.source;
    const target = targetOf({ path: `/v1/files/${segment(asset)}`, query: { order, grant, use, edition, ...more } });
    const request = this.request(target);
    if (range) request.headers.Range = range;
    return order || grant || isOwner ? this.signed(request, range) : request;
  }

  protected async signed(request: SellerRequest, range = ""): Promise<SellerRequest> {
    const [{ chain, signer }, { seller }, { target }] = [this.link, this.source, request];
    const timeMs = Date.now() + this.clockOffsetMs;
    if (signer)
      request.headers.Authorization = await downloadAuthorization(chain, signer, { seller, target, range, timeMs });
    return request;
  }
}
