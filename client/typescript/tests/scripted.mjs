// TLS servers on loopback that give scripted answers and record the requests. They play nodes and sellers.
import { execFileSync } from "node:child_process";
import { createHash, createPublicKey } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import { Api } from "../dist/calls/api.js";
import { generateKey } from "../dist/index.js";

const WORDS = "req -x509 -newkey ed25519 -nodes -subj /CN=node -keyout - -addext subjectAltName=IP:127.0.0.1";
export const PEM = execFileSync("openssl", WORDS.split(" "), { encoding: "utf8", stdio: "pipe" });
export const PIN = createHash("sha256")
  .update(createPublicKey(PEM).export({ type: "spki", format: "der" }))
  .digest("hex");
export const CHAIN = { id: "ab".repeat(32), hash: "sha256" };
export const CASES = JSON.parse(readFileSync(new URL("../../../tests/clients/link_cases.json", import.meta.url)));
export const PAID = { "X-Sanquan-Answer": "charged", "X-Sanquan-Meter": "M-1" };

/** The server's address. It does not keep the process alive. */
export async function listen(server) {
  await once(server.on("connection", (socket) => socket.unref()).listen(0, "127.0.0.1"), "listening");
  return `127.0.0.1:${server.unref().address().port}`;
}

/** An answer is [status, body, headers], or a function of the request and the response. The last one repeats. */
export async function serve(...script) {
  const seen = [];
  const server = createServer({ key: PEM, cert: PEM }, (request, response) => {
    const answer = script[seen.push(request) - 1] ?? script.at(-1);
    if (!Array.isArray(answer)) return answer(request, response);
    const [status, body, headers] = answer;
    return response.writeHead(status, headers).end(Buffer.isBuffer(body) ? body : JSON.stringify(body));
  });
  return { address: await listen(server), seen };
}

/** A meter of 100 calls with the seller at this address. */
export function apiAt(address, patienceMs = 30_000) {
  const [key, seller] = [generateKey(), "X-SELLER"];
  const offer = { routes: ["stations", "readings"].map((name) => ({ name, method: "GET" })), perCalls: 1, window: 10 };
  const client = { chain: CHAIN, language: "en", patienceMs, identity: { signers: [key] } };
  const session = { client, get: async () => ({ service: { address, tls_key: PIN } }) };
  return new Api(
    session,
    { id: "M-1", key, calls: 100, seller, offer },
    { id: "L-1", asset: "A-1", seller, calls: offer },
  );
}
