// Follows /v1/events across lost connections and nodes. EventSource cannot sign its request, and Node.js lacks it.
import { check, type SanquanError } from "../error.js";
import type { LedgerEvent } from "./answers.js";
import { nameLoss } from "./lagging_nodes.js";
import { ANSWER_BYTES_MAX, backOff, type Call, isTransient, type Nodes, parseJson } from "./nodes.js";

// A node sends a comment every 15 seconds.
const IDLE_MS = 45_000;

/** The last block that a follower has handled. `digest` is empty if only the height is known. */
type Position = { height: bigint; timeMs: bigint; digest: string };
type StreamEvent = LedgerEvent | { type: "position"; data: { position: string } };

function parsePosition(text: string | number | bigint, code = "BAD_ANSWER"): Position {
  const parts = /^(\d{1,20})(?:-(\d{1,20})-([0-9a-f]{64}))?$/.exec(String(text));
  check(parts, code, `${String(text).slice(0, 200)} is neither a height nor an event's position`);
  return { height: BigInt(parts[1]), timeMs: BigInt(parts[2] ?? 0), digest: parts[3] ?? "" };
}

/** `own`, completed by the node's block `seen`. */
function confirmed(own: Position, seen: Position): Position {
  // Block time only rises, so the newest block of a node that merely lags is older than ours.
  const differs = seen.height === own.height ? seen.digest !== own.digest : seen.timeMs > own.timeMs;
  check(
    !(own.digest && differs),
    "HISTORY_CHANGED",
    `the ledger no longer has your block ${own.height}, as after a restore; ` +
      "undo what you took from the lost blocks, and resume after the last block of the backup",
  );
  return seen.height === own.height ? seen : own;
}

async function* parseEvents(stream: AsyncIterable<Uint8Array>): AsyncGenerator<StreamEvent> {
  const decoder = new TextDecoder();
  let [partial, type, data] = ["", "", ""];
  for await (const chunk of stream) {
    const lines = decoder.decode(chunk, { stream: true }).split("\n");
    lines[0] = partial + lines[0];
    partial = lines.pop() ?? "";
    for (const line of lines) {
      if (line.startsWith("event:")) type = line.slice(6).trim();
      else if (line.startsWith("data:")) data += line.slice(5);
      else if (line.trim() === "") {
        if (["block", "alarm", "position"].includes(type)) yield { type, data: parseJson(data) } as StreamEvent;
        type = data = "";
      }
    }
    check(partial.length + data.length <= ANSWER_BYTES_MAX, "BAD_ANSWER", "an event exceeds 64 MiB");
  }
}

export async function* follow(
  nodes: Nodes,
  call: Call,
  after: string | number | bigint,
  onRetry?: (error: Error) => void,
): AsyncGenerator<LedgerEvent> {
  const pruned = new Map<string, SanquanError>();
  const headers: Call["headers"] = async (method, target) => ({
    ...(await call.headers?.(method, target)),
    Accept: "text/event-stream; positions=1",
  });
  let guard = nodes.makeLagGuard(call.signal);
  let own = parsePosition(after, "BAD_REQUEST");
  for (let node = nodes.current, failures = 0; !call.signal?.aborted; ) {
    try {
      // The stream of an archive that lags would stop without a word.
      await guard.admit(node);
      const stream = nodes.stream(node, { ...call, headers, query: { after: own.height }, idleMs: IDLE_MS });
      for await (const event of parseEvents(stream)) {
        if (event.type === "position") {
          own = confirmed(own, parsePosition(event.data.position));
          continue;
        }
        if (event.type === "block") {
          check(
            event.data.height === String(own.height + 1n),
            "BAD_ANSWER",
            `${node} skipped or repeated a block after ${own.height}`,
          );
          own = parsePosition(event.data.position ?? event.data.height);
          failures = 0;
          pruned.clear();
          if (guard.pruned) guard = nodes.makeLagGuard(call.signal);
        }
        yield event;
      }
    } catch (error) {
      if (call.signal?.aborted) return;
      if (!isTransient(error)) throw error;
      if (error.code === "HISTORY_PRUNED" && pruned.set(node, error).size === nodes.addresses.length)
        throw nameLoss(error, pruned.values());
      if (error.code === "HISTORY_PRUNED" && error.problem) await guard.notePruned(node);
      onRetry?.(error);
    }
    // Other calls stay with a node that has only pruned, because the next one may lag.
    node = guard.pruned ? nodes.after(node) : nodes.leave(node);
    await backOff(failures++);
  }
}
