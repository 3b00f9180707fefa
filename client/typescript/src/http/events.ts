// Follows /v1/events across lost connections and nodes. EventSource cannot sign its request, and Node.js lacks it.
import { check } from "../error.js";
import type { LedgerEvent } from "./answers.js";
import { ANSWER_BYTES_MAX, backOff, type Call, isTransient, type Nodes, parseJson } from "./nodes.js";

// A node sends a comment every 15 seconds.
const IDLE_MS = 45_000;

async function* parseEvents(stream: AsyncIterable<Uint8Array>): AsyncGenerator<LedgerEvent> {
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
        if (type === "block" || type === "alarm") yield { type, data: parseJson(data) } as LedgerEvent;
        type = data = "";
      }
    }
    check(partial.length + data.length <= ANSWER_BYTES_MAX, "BAD_ANSWER", "an event exceeds 64 MiB");
  }
}

export async function* follow(
  nodes: Nodes,
  call: Call,
  after: bigint,
  onRetry?: (error: Error) => void,
): AsyncGenerator<LedgerEvent> {
  const pruned = new Set<string>();
  for (let node = nodes.current, failures = 0; !call.signal?.aborted; node = nodes.leave(node)) {
    try {
      for await (const event of parseEvents(nodes.stream(node, { ...call, query: { after }, idleMs: IDLE_MS }))) {
        if (event.type === "block") {
          check(
            event.data.height === String(after + 1n),
            "BAD_ANSWER",
            `${node} skipped or repeated a block after ${after}`,
          );
          after++;
          failures = 0;
          pruned.clear();
        }
        yield event;
      }
    } catch (error) {
      if (call.signal?.aborted) return;
      if (!isTransient(error) || (error.code === "HISTORY_PRUNED" && pruned.add(node).size === nodes.addresses.length))
        throw error;
      onRetry?.(error);
    }
    await backOff(failures++);
  }
}
