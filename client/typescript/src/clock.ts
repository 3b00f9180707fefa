// The time from which a transaction's validity counts: our own clock, or the last block's time if that is later.
import type { Status } from "./http/answers.js";
import { type Nodes, parseJson } from "./http/nodes.js";

const REFRESH_MS = 10_000;
const ANSWER_MS = 1000;

const known = new WeakMap<Nodes, { blockMs: Promise<number>; staleAt: number }>();

// SECURITY: a time ahead of our clock needs the word of f + 1 nodes. One liar could otherwise obtain a transaction
// that is refused today, and send it once it is valid, after its signer has paid again.
async function loadBlockMs(nodes: Nodes): Promise<number> {
  const times: number[] = [];
  for (const node of new Set([nodes.current, ...nodes.addresses])) {
    const time = await nodes
      .exchange(node, { path: "/v1/status", idleMs: ANSWER_MS })
      .then((answer) => Number(parseJson<Status>(answer).time_ms))
      .catch(() => NaN);
    if (!Number.isSafeInteger(time)) continue;
    times.push(time);
    if (time <= Date.now() || times.length >= Math.ceil(nodes.addresses.length / 3)) return Math.min(...times);
  }
  return 0;
}

/** It is our own clock when too few nodes answer, so building also works offline. */
export async function ledgerTime(nodes: Nodes): Promise<number> {
  let last = known.get(nodes);
  if (!last || performance.now() >= last.staleAt) {
    last = { blockMs: loadBlockMs(nodes), staleAt: performance.now() + REFRESH_MS };
    known.set(nodes, last);
  }
  return Math.max(await last.blockMs, Date.now());
}
