// A fetch for Node.js that recognises nodes by their TLS keys, which the built-in fetch cannot do.
import { X509Certificate } from "node:crypto";
import { Agent, request } from "node:https";
import { connect, type ConnectionOptions, type TLSSocket } from "node:tls";
import { hexDigest } from "../crypto/digest.js";
import { attempt, check, SanquanError } from "../error.js";
import type { Fetch } from "./nodes.js";

/** `pin` is the SHA-256 of the node's SubjectPublicKeyInfo. Without one, its certificate must chain to `ca` (PEM). */
export type PinnedNode = { url: string; pin?: string; ca?: string };

const HANDSHAKE_MS = 5000;
/** `Response` refuses a body with these. */
const EMPTY_STATUSES = [204, 205];

function pinOf(socket: TLSSocket): string {
  return hexDigest(
    "sha256",
    new X509Certificate(socket.getPeerCertificate().raw).publicKey.export({ type: "spki", format: "der" }),
  );
}

function makeAgent({ url, pin, ca }: PinnedNode): Agent {
  // The agent receives the socket only after the check, so a wrong server never sees a request.
  function createConnection(
    { host, port, servername }: ConnectionOptions,
    done: (error: Error | null, socket?: TLSSocket) => void,
  ) {
    const socket = connect({ host, port, servername, ca, minVersion: "TLSv1.3", rejectUnauthorized: !pin });
    const timer = setTimeout(() => socket.destroy(new Error("the TLS handshake timed out")), HANDSHAKE_MS).unref();
    socket.once("error", done).once("secureConnect", () => {
      clearTimeout(timer);
      if (!pin || attempt(() => pinOf(socket)) === pin) done(null, socket.off("error", done).setNoDelay());
      else
        socket.destroy(
          new SanquanError("WRONG_SERVER", `${url} does not hold the pinned TLS key; run \`sanquan doctor\``),
        );
    });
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
      const outgoing = request(url, { agent, method, headers: headers as Record<string, string> }, (incoming) => {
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
