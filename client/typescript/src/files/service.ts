// A seller's delivery service, as docs/DELIVERY.md defines it: only the published address, and only with the published TLS key.
import { writeSync } from "node:fs";
import type { FileHandle } from "node:fs/promises";
import { downloadAuthorization } from "../crypto/signer.js";
import { check, SanquanError } from "../error.js";
import { backOff, type Call, Nodes } from "../http/nodes.js";
import { pinnedFetch } from "../http/pinned_fetch.js";
import { PATIENCE_MS, type Session } from "../trade/session.js";
import { segment } from "../trade/values.js";
import type { Destination } from "./destination.js";

/** A file, and what entitles us to it. The open channel needs neither an order nor a grant. */
export type Source = { seller: string; asset: string; content: string; order?: string; grant?: string; use?: string };

const CLOCK_ROUNDS = 3;

/** The connections to one seller's service. They stay open for a few seconds. */
export class Service {
  private readonly nodes: Nodes;

  private constructor(
    private readonly seller: string,
    readonly address: string,
    readonly pin: string,
  ) {
    const url = `https://${address}`;
    this.nodes = new Nodes([url], pinnedFetch([{ url, pin }]));
  }

  static async find(session: Session, seller: string): Promise<Service> {
    const path = `/v1/services/${segment(seller)}`;
    const { service } = await session.get<{ service?: { address: string; tls_key: string } }>(path);
    // SECURITY: without a pin, TLS would trust the system's certificate authorities.
    check(
      service?.tls_key,
      "NO_SERVICE",
      `${seller} has published no delivery service; ask it to run \`sanquan serve\``,
    );
    check(/^[\w.:[\]-]+:\d{1,5}$/.test(service.address), "BAD_ANSWER", "the seller's address is not HOST:PORT");
    return new Service(seller, service.address, service.tls_key);
  }

  async *ask(call: Call): AsyncGenerator<Uint8Array> {
    const { seller, address, nodes } = this;
    try {
      yield* nodes.stream(nodes.current, call);
    } catch (cause) {
      if (!(cause instanceof SanquanError) || cause.problem) throw cause;
      const unreachable = [
        "SELLER_UNREACHABLE",
        `${seller} does not answer at ${address}; repeat the call to continue`,
      ];
      const meanings: Record<string, string[]> = {
        WRONG_SERVER: ["SELLER_KEY_WRONG", `${address} lacks the TLS key that ${seller} published; nothing was sent`],
        BAD_ANSWER: ["SELLER_ANSWER_INVALID", `${address}: ${cause.message}`],
        UNREACHABLE: unreachable,
        TIMEOUT: unreachable,
      };
      const [code, message] = meanings[cause.code] ?? [cause.code, cause.message];
      throw new SanquanError(code, message, { cause, status: cause.status });
    }
  }
}

/** The file's size and salt, provided that the body is exactly the range that we asked for. */
function readHead(headers: Headers, first: number, last?: number): { size: number; salt: string; end: number } {
  const [size, salt] = [headers.get("X-Sanquan-Size") ?? "", headers.get("X-Sanquan-Salt") ?? ""];
  const end = last === undefined ? Number(size) : last + 1;
  check(
    /^\d{1,15}$/.test(size) && /^([0-9a-f]{64})?$/.test(salt) && headers.get("Content-Length") === String(end - first),
    "SELLER_ANSWER_INVALID",
    "the seller's answer is not the range that we asked for",
  );
  return { size: Number(size), salt, end };
}

/** Signed requests to a seller. It keeps trying until nothing new has arrived for half a minute. */
export class Errand {
  private clockOffsetMs = 0;
  protected deadline = 0;

  constructor(
    private readonly session: Session,
    protected readonly source: Source,
  ) {}

  /** Throws unless the seller offers the asset now. We ask before we pay. */
  probe(): Promise<void> {
    const { asset, content } = this.source;
    return this.expectAnswer({ path: "/readyz", query: { asset, content: content || undefined } });
  }

  /** Has the seller record the delivery of an order of calls. */
  askForCalls(): Promise<void> {
    const { asset, order } = this.source;
    const headers: Call["headers"] = (_method, target) => this.headers(target, "");
    return this.expectAnswer({ path: `/v1/files/${segment(asset)}`, query: { order, calls: 1 }, headers });
  }

  protected async *ask(call: Call): AsyncGenerator<Uint8Array> {
    yield* (await Service.find(this.session, this.source.seller)).ask(call);
  }

  private expectAnswer(call: Call): Promise<void> {
    return this.patiently(async () => {
      const answer = this.ask(call);
      await answer.next();
      await answer.return(undefined);
    });
  }

  protected async patiently(attempt: () => Promise<void>): Promise<void> {
    this.deadline = Date.now() + PATIENCE_MS;
    for (let failures = 0, clockRounds = 0; ; ) {
      try {
        return await attempt();
      } catch (error) {
        if (!(error instanceof SanquanError)) throw error;
        const serverMs = Number((error.problem as { time_ms?: string } | undefined)?.time_ms);
        const mayRecover = error.code === "SELLER_UNREACHABLE" || error.status === 429 || error.status === 503;
        clockRounds = error.code === "REQUEST_STALE" ? clockRounds + 1 : 0;
        if (clockRounds > 0 && clockRounds <= CLOCK_ROUNDS && serverMs) this.clockOffsetMs = serverMs - Date.now();
        else if (mayRecover && Date.now() < this.deadline) await backOff(failures++);
        else throw error;
      }
    }
  }

  protected async headers(target: string, range: string): Promise<Record<string, string>> {
    const { client } = this.session;
    const plain = { "Accept-Language": client.language, ...(range && { Range: range }) };
    const signer = client.identity?.signers[0];
    if (!signer || !(this.source.order || this.source.grant)) return plain;
    const request = { seller: this.source.seller, target, range, timeMs: Date.now() + this.clockOffsetMs };
    return { ...plain, Authorization: await downloadAuthorization(client.chain, signer, request) };
  }
}

export class Download extends Errand {
  private furthest = 0;

  constructor(
    session: Session,
    source: Source,
    private readonly destination: Destination,
  ) {
    super(session, source);
  }

  run(): Promise<void> {
    return this.destination.receive(this.source.content, this.source.order, (part) => this.complete(part));
  }

  private async complete(part: FileHandle): Promise<void> {
    const { use } = this.source;
    try {
      // A use covers less than twice the file. With one byte safe, all the rest can be lost once and still be fetched again.
      if (use && (await part.stat()).size === 0) await this.patiently(() => this.append(part, 0));
      if (!use || (await part.stat()).size !== this.destination.size) await this.patiently(() => this.append(part));
    } catch (error) {
      // The file is empty, or shorter than the partial one.
      if (!(error instanceof SanquanError && error.status === 416)) throw error;
      await part.truncate(0);
      await this.patiently(() => this.append(part));
    }
  }

  private async append(part: FileHandle, last?: number): Promise<void> {
    const { seller, asset, order, grant, use } = this.source;
    const held = (await part.stat()).size;
    // Asking for the last byte again has the delivery recorded.
    const first = held < (this.destination.size ?? 0) ? held : Math.max(held - 1, 0);
    const range = first || last !== undefined ? `bytes=${first}-${last ?? ""}` : "";
    let [position, head] = [first, { size: 0, salt: "", end: 0 }];
    const call: Call = {
      path: `/v1/files/${segment(asset)}`,
      query: { order, grant, use },
      headers: (_method, target) => this.headers(target, range),
      onHead: async (headers) => {
        head = readHead(headers, first, last);
        await this.destination.announce(head.size, head.salt);
      },
    };
    for await (const chunk of this.ask(call)) {
      // A chunk is a few kilobytes, so handing it to a thread would cost more than the write.
      // A full disk takes part of a chunk without an error, and reports itself with the rest.
      for (let done = 0; done < chunk.length; )
        done += writeSync(part.fd, chunk, done, chunk.length - done, position + done);
      position += chunk.length;
      if (position > this.furthest) [this.furthest, this.deadline] = [position, Date.now() + PATIENCE_MS];
      this.destination.options.progress?.(position, head.size);
    }
    check(position === head.end, "SELLER_UNREACHABLE", `${seller} stopped sending; repeat the call to continue`);
    await part.truncate(position);
  }
}
