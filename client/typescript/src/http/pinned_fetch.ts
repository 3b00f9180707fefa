// A fetch for Node.js that recognises nodes by their TLS keys, which the built-in fetch cannot do.
import { Agent, request } from "node:https";
import type { TLSSocket } from "node:tls";
import { attempt, check, SanquanError } from "../error.js";
import type { Fetch } from "./nodes.js";
import { makeConnector, type PinnedNode } from "./pinned_socket.js";

export type { PinnedNode };

const HEAD_BYTES_MAX = 64 << 10;
/** `Response` refuses a body with these. */
const EMPTY_STATUSES = [204, 205, 304];

function makeAgent(node: PinnedNode): Agent {
  const connect = makeConnector(node);
  // The agent receives the socket only after the check, so a wrong server never sees a request.
  function createConnection(_options: unknown, done: (error: Error | null, socket?: TLSSocket) => void) {
    connect().then((socket) => done(null, socket), done);
  }
  return Object.assign(new Agent({ keepAlive: true, timeout: 4000 }), { createConnection });
}

function toWebStream(source: AsyncIterable<Uint8Array>): ReadableStream<Uint8Array> {
  const chunks = source[Symbol.asyncIterator]();
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await chunks.next();
      if (done) controller.close();
      else controller.enqueue(value);
    },
  });
}

/** The `fetch` option of a client that talks to these nodes and to nobody else. */
export function pinnedFetch(nodes: PinnedNode[]): Fetch {
  const agents = new Map(nodes.map((node) => [new URL(node.url).origin, makeAgent(node)]));
  return (url, { method, headers, body, signal }) =>
    new Promise((resolve, reject) => {
      const agent = agents.get(new URL(url).origin);
      check(agent, "WRONG_SERVER", `${url} is not on a pinned node`);
      const options = { agent, method, headers: headers as Record<string, string>, maxHeaderSize: HEAD_BYTES_MAX };
      const outgoing = request(url, options, (incoming) => {
        const head = { status: incoming.statusCode, headers: incoming.headers as Record<string, string> };
        const isEmpty = EMPTY_STATUSES.includes(incoming.statusCode ?? 0);
        if (isEmpty) incoming.resume();
        const response = attempt(() => new Response(isEmpty ? null : toWebStream(incoming), head));
        if (response) resolve(response);
        else reject(new SanquanError("BAD_ANSWER", `the server answered HTTP ${incoming.statusCode}`));
      });
      signal?.addEventListener("abort", () => {
        reject(signal.reason);
        if (!outgoing.destroyed) outgoing.destroy();
      });
      outgoing.on("error", reject).end(body);
    });
}
