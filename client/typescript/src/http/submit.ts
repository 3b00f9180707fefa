// Submits the same bytes until their outcome is known. That is safe, because the ledger executes an id only once.
import { check, proxyNoteOf, SanquanError } from "../error.js";
import type { Transaction } from "../transaction.js";
import type { Outcome } from "./answers.js";
import { backOff, type Call, isTransient, type Nodes, parseJson } from "./nodes.js";

export interface SubmitOptions {
  /** "admitted": in a node's pool. "final": executed for good. "sealed" (the default): its voucher is available too. */
  wait?: "admitted" | "final" | "sealed";
  /** When to stop retrying; a minute by default. */
  timeoutMs?: number;
}

const STAGES: string[] = ["admitted", "final", "sealed"];
const ATTEMPT_MS = 10_000;

function parseOutcome(answer: Uint8Array, id: string): Outcome {
  const outcome = parseJson<Outcome>(answer);
  const stated =
    outcome.stage === "admitted" || (STAGES.includes(outcome.stage) && typeof outcome.accepted === "boolean");
  check(outcome.id === id && stated, "BAD_ANSWER", "the answer does not state this transaction's outcome");
  return outcome;
}

/** Whether the node may have admitted the transaction despite this failure. */
function leavesDoubt(error: unknown): boolean {
  if (!(error instanceof SanquanError) || ["WRONG_SERVER", "POOL_FULL"].includes(error.code)) return false;
  // Released nodes also answer so when they have no room for a receipt. Only this sentence precedes admission.
  if (error.code === "RATE_LIMITED") return !String(error.problem?.detail).includes("requests from ");
  return ["BAD_ANSWER", "DUPLICATE", "NOT_FOUND"].includes(error.code) || isTransient(error);
}

export async function submit(
  nodes: Nodes,
  signed: (call: Call) => Call,
  transaction: Transaction,
  options: SubmitOptions,
): Promise<Outcome> {
  const { wait = "sealed", timeoutMs = 60_000 } = options;
  const [id, body, deadline] = [transaction.id, transaction.toBytes(), Date.now() + timeoutMs];
  let final: Outcome | undefined;
  let cause: unknown;
  let mayHaveArrived = false;
  for (let node = nodes.current, failures = 0; failures === 0 || Date.now() < deadline; node = nodes.leave(node)) {
    const waitMs = Math.ceil(Math.max(0, Math.min(ATTEMPT_MS, deadline - Date.now())));
    const call = signed({ path: "/v1/transactions", query: { wait, timeout_ms: waitMs }, body, idleMs: waitMs + 2000 });
    try {
      const outcome = parseOutcome(await nodes.exchange(node, call), id);
      if (STAGES.indexOf(outcome.stage) >= STAGES.indexOf(wait)) return outcome;
      if (outcome.stage === "final") final = outcome;
      mayHaveArrived = true;
    } catch (error) {
      cause = error;
      mayHaveArrived ||= leavesDoubt(error);
      if (!isTransient(error)) break;
    }
    await backOff(Math.floor(failures++ / nodes.addresses.length));
  }
  if (final) return final;
  if (!mayHaveArrived) throw cause instanceof SanquanError ? Object.assign(cause, { transactionId: id }) : cause;
  // A late refusal, such as EXPIRED, says nothing about an earlier attempt whose answer was lost.
  const found = await nodes
    .ask(signed({ path: `/v1/transactions/${id}`, idleMs: 2000 }))
    .then((answer) => parseOutcome(answer, id))
    .catch(() => undefined);
  if (found && (found.stage !== "admitted" || wait === "admitted")) return found;
  throw new SanquanError(
    "TIMEOUT",
    `the outcome is unknown; read /v1/transactions/${id} before you build this transaction again, or submit this error's \`transaction\`${proxyNoteOf(cause)}`,
    { transactionId: id, transaction, cause },
  );
}
