// Sends requests to a list of nodes, and moves on to the next when one cannot answer.
import { fromUtf8 } from "../bytes.js";
import { attempt, check, SanquanError } from "../error.js";
import type { Problem } from "./answers.js";
import { isOpenTable, LagGuard, nameLoss } from "./lagging_nodes.js";

export type Fetch = (url: string, init: RequestInit) => Promise<Response>;
export type Query = Record<string, string | number | bigint | boolean | undefined>;

export interface Call {
  path: string;
  query?: Query;
  /** A call with a body is a POST. */
  body?: Uint8Array;
  /** Runs for each attempt, because a request's signature lasts only a minute. */
  headers?: (method: string, target: string) => Promise<Record<string, string>>;
  /** Sees the headers of a successful answer, before its body. */
  onHead?: (headers: Headers, status: number) => void | Promise<void>;
  /** A response with this header is an answer, whatever its status. */
  answerHeader?: string;
  /** How long the node may stay silent. */
  idleMs?: number;
  signal?: AbortSignal;
}

export const ANSWER_BYTES_MAX = 64 << 20;
const RATE_LIMIT_RETRIES = 5;
const STATUS_MS = 5000;
const CONNECTIONS_MAX = 32;
/** The system's buffers hide the progress of an upload, so its size lengthens the silence that we allow. */
const UPLOAD_BYTES_PER_MS = 32;

/** Whether another node, or a later attempt, may succeed. */
export function isTransient(error: unknown): error is SanquanError {
  if (!(error instanceof SanquanError)) return false;
  return error.status
    ? error.status === 429 || error.status >= 500
    : ["UNREACHABLE", "TIMEOUT", "WRONG_SERVER", "BAD_ANSWER"].includes(error.code);
}

function isDenial({ status }: SanquanError): boolean {
  return status === 404 || status === 401;
}

/** Our own HISTORY_PRUNED has no `problem`, and says more than a node's because it names the node that lags. */
function mostTelling(errors: SanquanError[]): SanquanError {
  return (
    errors.find(({ status }) => status === 404) ??
    errors.find(({ code, problem }) => code === "HISTORY_PRUNED" && !problem) ??
    errors.find(({ code, problem }) => problem && code !== "NODE_BEHIND") ??
    errors.find(({ code }) => code === "NODE_BEHIND") ??
    errors[0]
  );
}

/** Waits longer after each failure, up to two seconds. Jitter keeps clients from returning all at once. */
export function backOff(failures: number, leastMs = 0): Promise<void> {
  const ownMs = Math.min(50 * 2 ** failures, 1000) * (1 + Math.random());
  return new Promise((resolve) => setTimeout(resolve, Math.max(ownMs, leastMs)));
}

export function parseJson<T>(content: Uint8Array | string): T {
  const value = attempt(() => JSON.parse(typeof content === "string" ? content : fromUtf8(content)));
  check(value && typeof value === "object", "BAD_ANSWER", "the answer is not a JSON object; check the node's address");
  return value;
}

export async function collect(stream: AsyncIterable<Uint8Array>, onChunk?: () => void): Promise<Uint8Array> {
  const chunks = [];
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    check(size <= ANSWER_BYTES_MAX, "BAD_ANSWER", "the answer exceeds 64 MiB; ask for a smaller page");
    chunks.push(chunk);
    onChunk?.();
  }
  const whole = new Uint8Array(size);
  for (const chunk of chunks.reverse()) whole.set(chunk, (size -= chunk.length));
  return whole;
}

/** Retry-After, whether it is a number of seconds or a date (RFC 9110 section 10.2.3). */
export function retryAfterMs(headers: Headers): number | undefined {
  const text = headers.get("Retry-After") ?? "";
  if (/^\d{1,10}$/.test(text)) return Number(text) * 1000;
  return text.endsWith(" GMT") && Date.parse(text) ? Math.max(Date.parse(text) - Date.now(), 0) : undefined;
}

export function refusal({ status, headers }: { status: number; headers: Headers }, body: Uint8Array): SanquanError {
  const problem = attempt(() => parseJson<Problem>(body));
  if (typeof problem?.code !== "string")
    return new SanquanError("BAD_ANSWER", `the server answered HTTP ${status}`, { status });
  // The node keeps the 404 for released clients.
  if (problem.code === "NOT_FOUND" && "history_from" in problem)
    return new SanquanError("HISTORY_PRUNED", String(problem.detail), { status: 503, problem });
  const message = [problem.title, problem.detail].filter(Boolean).join(" ");
  return new SanquanError(problem.code, message, { status, problem, retryAfterMs: retryAfterMs(headers) });
}

/** Whether a node with the whole history would say more. The member stands last but for a cursor and the stamp. */
function lacksHistory(answer: Uint8Array): boolean {
  return String.fromCharCode(...answer.subarray(-512)).includes('"history_from":');
}

/** The target exactly as fetch will send it, since the signature covers it. */
export function targetOf({ path, query = {} }: Call): string {
  check(/^\/(?![/\\])/.test(path), "BAD_REQUEST", "a path begins with one slash, as in /v1/status");
  const url = new URL(path, "https://origin.invalid");
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}=${encodeURIComponent(String(value))}`,
  );
  url.search = [url.search.slice(1), ...pairs].filter(Boolean).join("&");
  return url.pathname + url.search;
}

async function* chunksOf(response: Response, watch: <T>(step: Promise<T>) => Promise<T>): AsyncGenerator<Uint8Array> {
  for (const reader = response.body?.getReader(); reader; ) {
    const { done, value } = await watch(reader.read());
    if (done) return;
    yield value;
  }
}

export class Nodes {
  readonly addresses: string[];
  /** The node that the next call goes to. */
  current: string;
  private calls = 0;
  private readonly waiting: (() => void)[] = [];

  constructor(
    addresses: string[],
    private readonly fetcher: Fetch = (url, init) => fetch(url, init),
  ) {
    check(
      addresses.length > 0 && addresses.every((address) => attempt(() => /^https?:$/.test(new URL(address).protocol))),
      "BAD_PROFILE",
      "list at least one node, each as https://HOST:PORT",
    );
    this.addresses = [...new Set(addresses.map((address) => address.replace(/\/$/, "")))];
    this.current = this.addresses[0];
  }

  /** Moves on from a node that failed, and returns the next one. */
  leave(node: string): string {
    return (this.current = this.after(node));
  }

  after(node: string): string {
    return this.addresses[(this.addresses.indexOf(node) + 1) % this.addresses.length];
  }

  /** One node's answer, as it arrives. */
  async *stream(node: string, call: Call): AsyncGenerator<Uint8Array> {
    const [method, target] = [call.body ? "POST" : "GET", targetOf(call)];
    const headers = await call.headers?.(method, target);
    const controller = new AbortController();
    const abort = () => controller.abort();
    const watch = <T>(step: Promise<T>): Promise<T> => {
      const timer = setTimeout(abort, (call.idleMs ?? 30_000) + (call.body?.length ?? 0) / UPLOAD_BYTES_PER_MS);
      return step
        .finally(() => clearTimeout(timer))
        .catch((cause) => {
          if (cause instanceof SanquanError) throw cause;
          throw new SanquanError(
            controller.signal.aborted ? "TIMEOUT" : "UNREACHABLE",
            `${node} does not answer; run \`sanquan doctor\``,
            { cause },
          );
        });
    };
    call.signal?.throwIfAborted();
    call.signal?.addEventListener("abort", abort);
    try {
      const body = call.body as BodyInit | undefined;
      const response = await watch(
        this.fetcher(node + target, { method, headers, body, redirect: "error", signal: controller.signal }),
      );
      const isAnswer = call.answerHeader ? response.headers.has(call.answerHeader) : response.ok;
      if (!isAnswer) throw refusal(response, await collect(chunksOf(response, watch)));
      await call.onHead?.(response.headers, response.status);
      yield* chunksOf(response, watch);
    } finally {
      call.signal?.removeEventListener("abort", abort);
      abort();
    }
  }

  /** One node's whole answer. Calls queue, so that a burst does not use up the node's connections. */
  async exchange(node: string, call: Call): Promise<Uint8Array> {
    if (this.calls++ >= CONNECTIONS_MAX) await new Promise<void>((resolve) => this.waiting.push(resolve));
    try {
      return await collect(this.stream(node, call));
    } finally {
      this.calls--;
      this.waiting.shift()?.();
    }
  }

  /** The first answer of any node, for calls that change nothing. */
  async ask(call: Call): Promise<Uint8Array> {
    for (let round = 0; ; round++) {
      const answer = await this.askEach(call);
      if (!Array.isArray(answer)) return answer;
      if (round === RATE_LIMIT_RETRIES || !answer.some(({ status }) => status === 429))
        throw nameLoss(mostTelling(answer), answer);
      await backOff(round);
    }
  }

  makeLagGuard(signal?: AbortSignal): LagGuard {
    return new LagGuard(async (node) =>
      parseJson(await this.exchange(node, { path: "/v1/status", idleMs: STATUS_MS, signal })),
    );
  }

  /** The first whole answer, otherwise a partial one, otherwise each node's error. */
  private async askEach(call: Call): Promise<Uint8Array | SanquanError[]> {
    const [errors, guard] = [new Map<string, SanquanError>(), this.makeLagGuard(call.signal)];
    const first = this.addresses.indexOf(this.current);
    const waiting = [...this.addresses.slice(first), ...this.addresses.slice(0, first)];
    let partial: Uint8Array | undefined;
    for (let node = waiting.shift(); node; node = waiting.shift()) {
      let isAdmitted = false;
      try {
        await guard.admit(node);
        isAdmitted = true;
        const answer = await this.askCurrent(node, call, guard);
        if (!lacksHistory(answer)) {
          if (errors.size > 0 && !guard.pruned) this.current = node;
          return answer;
        }
        partial = answer;
        errors.set(node, new SanquanError("HISTORY_PRUNED", "a part of the answer is missing"));
      } catch (error) {
        // A node that lags may not know a record or a key yet. A payer who believed its "no such transaction" would pay twice.
        if (!(error instanceof SanquanError && (isDenial(error) || isTransient(error)))) throw error;
        errors.set(node, error);
      }
      if (!isAdmitted || errors.get(node)?.code !== "HISTORY_PRUNED") continue;
      if (!guard.pruned) {
        // A node that has pruned is well, so the next call goes to it. An earlier denial may have come from one that lags.
        this.current = node;
        waiting.push(...[...errors].filter(([, error]) => isDenial(error)).map(([earlier]) => earlier));
      }
      if (waiting.length > 0) await guard.notePruned(node);
    }
    return partial ?? [...errors.values()]; // a partial answer says itself what it lacks
  }

  private async askCurrent(node: string, call: Call, guard: LagGuard): Promise<Uint8Array> {
    if (isOpenTable(targetOf(call))) await guard.checkCurrent(node);
    return this.exchange(node, call).catch(async (error) => {
      if (error?.status === 404 && /^\/v1\/(transactions\/|proofs\/receipt)/.test(call.path))
        await guard.checkCurrent(node);
      throw error;
    });
  }
}
