// A seller's delivery service, as docs/reference/delivery-protocol.md defines it: only the published address, and only with the published TLS key.
import { fstatSync, writeSync } from "node:fs";
import type { FileHandle } from "node:fs/promises";
import { check, proxyNoteOf, SanquanError } from "../error.js";
import type * as api from "../generated/answers.js";
import { type Call, Nodes } from "../http/nodes.js";
import { pinnedFetch } from "../http/pinned_fetch.js";
import { type PartFile, SellerRequests, type SellerWay, type Source } from "../trade/seller_requests.js";
import type { Session } from "../trade/session.js";
import { segment } from "../trade/values.js";
import type { Destination } from "./destination.js";

export type { Source };

export function loadService(session: Session, organisation: string): Promise<api.ServiceAnswer> {
  return session.get(`/v1/services/${segment(organisation)}`);
}

/** The connections to one seller's service. They stay open for a few seconds. */
export class Service {
  private readonly nodes: Nodes;

  private constructor(
    private readonly seller: string,
    readonly address: string,
    readonly pin: string,
  ) {
    check(/^[\w.:[\]-]+:\d{1,5}$/.test(address), "BAD_ANSWER", "the seller's address is not HOST:PORT");
    const url = `https://${address}`;
    this.nodes = new Nodes([url], pinnedFetch([{ url, pin, isSeller: true }]));
  }

  static async find(session: Session, seller: string): Promise<Service> {
    const { service } = await loadService(session, seller);
    // SECURITY: without a pin, TLS would trust the system's certificate authorities.
    check(
      service?.tls_key,
      "NO_SERVICE",
      `${seller} has published no delivery service; ask it to run \`sanquan serve\``,
    );
    return new Service(seller, service.address, service.tls_key);
  }

  static async findHost(session: Session, host: string): Promise<Service> {
    const service = (await loadService(session, host)).hosting?.service;
    check(service?.tls_key, "NOT_A_HOST", `${host} does not deliver for others; ask your exchange who does`);
    return new Service(host, service.address, service.tls_key);
  }

  async *ask(call: Call): AsyncGenerator<Uint8Array> {
    const { seller, address, nodes } = this;
    try {
      yield* nodes.stream(nodes.current, call);
    } catch (cause) {
      if (!(cause instanceof SanquanError) || cause.problem) throw cause;
      const note = proxyNoteOf(cause);
      const unreachable = [
        "SELLER_UNREACHABLE",
        `${seller} does not answer at ${address}${note}; repeat the call to continue`,
      ];
      const meanings: Record<string, string[]> = {
        WRONG_SERVER: [
          "SELLER_KEY_WRONG",
          `${address} lacks the TLS key that ${seller} published; nothing was sent${note}`,
        ],
        BAD_ANSWER: ["SELLER_ANSWER_INVALID", `${address}: ${cause.message}`],
        UNREACHABLE: unreachable,
        TIMEOUT: unreachable,
      };
      const [code, message] = meanings[cause.code] ?? [cause.code, cause.message];
      throw new SanquanError(code, message, { cause, status: cause.status });
    }
  }
}

/** Requests over pinned TLS. Each attempt looks the service up again, because a seller that restarts may have moved. */
export class PinnedRequests extends SellerRequests {
  constructor(session: Session, source: Source) {
    const { chain, language, identity, patienceMs } = session.client;
    const way: SellerWay = async function* ({ target, headers, ...rest }) {
      const service = await Service.find(session, source.seller);
      yield* service.ask({ ...rest, path: target, headers: () => Promise.resolve(headers) });
    };
    super({ chain, language, signer: identity?.signers[0], way, patienceMs }, source);
  }
}

// Released programs may import this name.
export { PinnedRequests as Errand };

function partOnDisk(file: FileHandle, destination: Destination): PartFile {
  return {
    get held() {
      return fstatSync(file.fd).size;
    },
    get size() {
      return destination.size;
    },
    announce: (size, salt) => destination.announce(size, salt),
    write(position, chunk) {
      // A chunk is a few kilobytes, so handing it to a thread would cost more than the write.
      // A full disk takes part of a chunk without an error, and reports itself with the rest.
      for (let done = 0; done < chunk.length; )
        done += writeSync(file.fd, chunk, done, chunk.length - done, position + done);
    },
    truncate: (length) => file.truncate(length),
  };
}

export class Download extends PinnedRequests {
  constructor(
    session: Session,
    source: Source,
    private readonly destination: Destination,
  ) {
    super(session, source);
  }

  run(): Promise<void> {
    const { destination, source } = this;
    return destination.receive(source.content, source.order, (file) =>
      this.download(partOnDisk(file, destination), destination.options.progress),
    );
  }
}
