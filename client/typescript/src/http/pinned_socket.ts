// Connects to a server, directly or through a web proxy, and checks its TLS key before anything is sent. Node.js only.
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { isIP, type Socket } from "node:net";
import { connect, type TLSSocket } from "node:tls";
import { hexDigest } from "../crypto/digest.js";
import { attempt, check, NotConnected, SanquanError } from "../error.js";
import { explainRefusal, LOGIN_STATUSES, waysTo, type WebProxy } from "./web_proxy.js";

/** `pin` is the SHA-256 of the node's SubjectPublicKeyInfo. Without one, its certificate must chain to `ca` (PEM). */
export type PinnedNode = { url: string; pin?: string; ca?: string; isSeller?: boolean };

const BEFORE_PROXY_MS = 3000;
const BEFORE_NEXT_NODE_MS = 5000;
const CONNECT_MS = 10_000;
const REFUSAL_MS = 60_000;

// The whole process shares these, because each download makes its own connections.
const wasProxied = new Map<string, boolean>();
/** Retries with a wrong password would lock the user's account. */
const refused = new Map<string, { untilMs: number; status: number }>();

function endOf(url: string): { host: string; port: number; address: string } {
  const [{ hostname }, port] = [new URL(url), Number(new URL(url).port || 443)];
  return { host: hostname.replace(/[[\]]/g, ""), port, address: `${hostname}:${port}` };
}

function pinOf(socket: TLSSocket): string {
  return hexDigest(
    "sha256",
    new X509Certificate(socket.getPeerCertificate().raw).publicKey.export({ type: "spki", format: "der" }),
  );
}

async function openTunnel(proxy: WebProxy, address: string, signal: AbortSignal): Promise<Socket> {
  const [{ host, port, authorization }, key] = [proxy, JSON.stringify([address, proxy])];
  const { untilMs = 0, status = 0 } = refused.get(key) ?? {};
  check(performance.now() >= untilMs, "UNREACHABLE", explainRefusal(proxy, status));
  const headers = {
    Host: address,
    Connection: "keep-alive",
    ...(authorization && { "Proxy-Authorization": authorization }),
  };
  const asking = request({ host, port, method: "CONNECT", path: address, headers, agent: false });
  const [{ statusCode = 0 }, socket] = (await once(asking.end(), "connect", { signal }).catch((cause) => {
    asking.on("error", () => undefined).destroy();
    throw signal.aborted ? cause : new SanquanError("UNREACHABLE", `${proxy.name} does not answer`, { cause });
  })) as [IncomingMessage, Socket];
  if (statusCode >= 200 && statusCode < 300) return socket;
  socket.destroy();
  if (LOGIN_STATUSES.includes(statusCode))
    refused.set(key, { untilMs: performance.now() + REFUSAL_MS, status: statusCode });
  throw new SanquanError("UNREACHABLE", explainRefusal(proxy, statusCode));
}

/** Each failure is a `SanquanError` whose message speaks of this one way. */
async function connectBy({ url, pin, ca }: PinnedNode, limitMs: number, proxy?: WebProxy): Promise<TLSSocket> {
  const [{ host, port, address }, signal] = [endOf(url), AbortSignal.timeout(limitMs)];
  let secured: TLSSocket | undefined;
  try {
    const socket = proxy && (await openTunnel(proxy, address, signal));
    const servername = isIP(host) ? undefined : host;
    secured = connect({ socket, host, port, servername, ca, minVersion: "TLSv1.3", rejectUnauthorized: !pin });
    await once(secured, "secureConnect", { signal });
  } catch (cause) {
    secured?.destroy();
    if (cause instanceof SanquanError) throw cause;
    const way = proxy ? `the connection through ${proxy.name}` : "the direct connection";
    throw new SanquanError("UNREACHABLE", `${way} ${signal.aborted ? "timed out" : "failed"}`, { cause });
  }
  if (!pin || attempt(() => pinOf(secured)) === pin) return secured.setNoDelay();
  secured.destroy();
  const advice = proxy ? "; if it inspects TLS, ask its administrator to exempt this address" : "";
  throw new SanquanError("WRONG_SERVER", `${proxy?.name ?? "the direct connection"} led to another TLS key${advice}`);
}

/** Reads the environment now. The answer tries each way, first the one that worked last, or throws `NotConnected`. */
export function makeConnector(node: PinnedNode): () => Promise<TLSSocket> {
  const [{ url, isSeller = false }, { address }] = [node, endOf(node.url)];
  const { order, unused } = waysTo(address, process.env, isSeller);
  const aloneMs = isSeller ? CONNECT_MS : BEFORE_NEXT_NODE_MS;
  const directMs = order.length > 1 ? BEFORE_PROXY_MS : aloneMs;
  return async () => {
    const failures: SanquanError[] = [];
    for (const proxy of wasProxied.get(address) ? [...order].reverse() : order) {
      try {
        const socket = await connectBy(node, proxy ? CONNECT_MS : directMs, proxy);
        wasProxied.set(address, Boolean(proxy));
        return socket;
      } catch (failure) {
        failures.push(failure as SanquanError);
      }
    }
    const proxyNote = order.some(Boolean) ? failures.map(({ message }) => message).join("; ") : unused;
    const { code, cause } = failures.find((one) => one.code === "WRONG_SERVER") ?? failures[0];
    const what = code === "WRONG_SERVER" ? `${url} does not hold the pinned TLS key` : `${url} does not answer`;
    const message = [what, proxyNote, "run `sanquan doctor`"].filter(Boolean).join("; ");
    throw Object.assign(new NotConnected(code, message, { cause }), { proxyNote });
  };
}
