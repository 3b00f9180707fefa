// References for paid uses. The ledger refuses a second use with the same reference, so a repeat cannot pay twice.
import { randomBytes } from "@noble/hashes/utils";
import { toHex } from "./bytes.js";
import { check } from "./error.js";
import type { Status } from "./http/answers.js";
import { type Nodes, parseJson } from "./http/nodes.js";
import * as references from "./payment_references.js";
import type { Operation } from "./transaction.js";

const FIRST_RULES = 3;
const UNKNOWN = 0;
const REFRESH_MS = 10_000;

const known = new WeakMap<Nodes, { rules: number; staleAt: number }>();

async function loadRules(nodes: Nodes, fresh: boolean): Promise<number> {
  const last = known.get(nodes);
  // A ledger never returns to earlier rules.
  if (last && (last.rules >= FIRST_RULES || (!fresh && Date.now() < last.staleAt))) return last.rules;
  const rules = await nodes
    .ask({ path: "/v1/status", idleMs: 3000 })
    .then((answer) => Number(parseJson<Status>(answer).rules ?? 1))
    .catch(() => UNKNOWN);
  known.set(nodes, { rules, staleAt: Date.now() + REFRESH_MS });
  return rules;
}

/** Gives paid uses a random reference, once the ledger's rules know references. The caller's objects stay unchanged. */
export async function withUseReferences(nodes: Nodes, operations: Operation[]): Promise<Operation[]> {
  const isNamed = operations.some((one) => one?.record_use?.reference);
  if (!isNamed && !operations.some((one) => one?.record_use?.paid)) return operations;
  const rules = await loadRules(nodes, isNamed);
  if (rules < FIRST_RULES) {
    check(
      !isNamed || rules === UNKNOWN,
      "UNKNOWN_FIELD",
      `a use's reference needs rules version ${FIRST_RULES}, and this ledger has version ${rules}; leave it out`,
    );
    return operations;
  }
  return operations.map((one) =>
    one?.record_use?.paid && !one.record_use.reference
      ? { ...one, record_use: { ...one.record_use, reference: references.paidUse(toHex(randomBytes(12))) } }
      : one,
  );
}
