// Paid calls under one meter, as docs/DELIVERY.md defines them.
import { randomBytes } from "node:crypto";
import { type Bytes, toHex, utf8 } from "../bytes.js";
import { domainMessage } from "../crypto/digest.js";
import { check, SanquanError } from "../error.js";
import { Service } from "../files/service.js";
import { backOff, collect, type Query } from "../http/nodes.js";
import type { CallOffer } from "../trade/call_offer.js";
import { type Meter, Meters } from "../trade/meters.js";
import type { Session } from "../trade/session.js";
import { segment } from "../trade/values.js";
import type { OpenedMeter } from "./licence.js";
import { type PendingCall, CallWindow } from "./window.js";

export interface CallOptions {
  query?: Query;
  /** For a POST route: a value to send as JSON, or a `body` with its `contentType`. */
  json?: unknown;
  body?: Uint8Array | string;
  contentType?: string;
  accept?: string;
  /** The same id gets the same answer and is paid once, also in a later program. */
  id?: string;
}

/** What the seller's service said. */
export interface CallAnswer {
  id: string;
  status: number;
  contentType: string;
  body: Uint8Array;
  /** A status of 2xx is charged, once for each id; a 4xx is free. */
  charged: boolean;
  /** This is the stored answer of an earlier attempt. */
  repeated: boolean;
  text(): string;
  json<T = unknown>(): T;
}

type Request = { id: string; path: string; body?: Uint8Array; headers: Record<string, string> };
type SellerAccess = { service: Service; pass: string };

const ANSWER_HEADER = "X-Sanquan-Answer";
const BODY_BYTES_MAX = 256 << 10;
const ANSWER_MS = 40_000;
const USED_UP = ["CALL_TOTAL_NEEDED", "METER_ENDED", "METER_CLOSED"];
const NEVER_CHARGED = [...USED_UP, "CALL_FAILED", "CALL_ROUTE_UNKNOWN", "API_NOT_SERVED", "METHOD_NOT_ALLOWED"];

function makeRequest({ id: meter, offer }: OpenedMeter, name: string, options: CallOptions): Request {
  const { id = randomBytes(16).toString("hex"), query = {}, json, accept = "*/*" } = options;
  const route = offer.routes.find((one) => one.name === name);
  const names = offer.routes.map((one) => one.name).join(", ");
  check(route, "CALL_ROUTE_UNKNOWN", `"${name}" is not a route; the offer has ${names}`);
  check(/^[!-~]{1,128}$/.test(id), "BAD_REQUEST", "an id has 1 to 128 visible ASCII characters");
  const { body = "", contentType = "application/octet-stream" } =
    json === undefined ? options : { body: JSON.stringify(json), contentType: "application/json" };
  check(/^[ -~]*$/.test(contentType + accept), "BAD_REQUEST", "a media type has only ASCII characters");
  const [bytes, isPost] = [typeof body === "string" ? utf8(body) : body, route.method === "POST"];
  check(
    bytes.length <= (isPost ? BODY_BYTES_MAX : 0),
    "BAD_REQUEST",
    "only a POST route takes a body, of at most 256 KiB",
  );
  const pairs = Object.entries(query).flatMap(([key, value]) =>
    value === undefined ? [] : `${encodeURIComponent(key)}=${encodeURIComponent(String(value))}`,
  );
  return {
    id,
    path: `/v1/calls/${segment(meter)}/${segment(name)}?${pairs.join("&")}`,
    body: isPost ? bytes : undefined,
    headers: { Accept: accept, "X-Sanquan-Call": id, ...(isPost && { "Content-Type": contentType }) },
  };
}

/** Whether the seller may have acted on an attempt without saying so. */
function leavesDoubt(error: SanquanError): boolean {
  let cause: unknown = error;
  while (cause instanceof SanquanError && cause.cause) cause = cause.cause;
  return !error.problem && error.code !== "SELLER_KEY_WRONG" && (cause as { syscall?: string }).syscall !== "connect";
}

/** A listing's API, with an open meter. Calls may run at once. Closing it brings back the rest of the deposit. */
export class Api {
  readonly offer: CallOffer;
  private readonly window: CallWindow;
  // Private names keep the meter's key and the pass out of logs.
  readonly #meter: OpenedMeter;
  #access?: SellerAccess;
  private isClosed = false;

  constructor(
    private readonly session: Session,
    meter: OpenedMeter,
  ) {
    this.#meter = meter;
    this.offer = meter.offer;
    this.window = new CallWindow(meter.calls, meter.offer.window);
  }

  /** How many more calls the meter pays for. */
  get callsLeft(): number {
    return Math.max(this.window.calls - this.window.received, 0);
  }

  /**
   * Calls a route of the offer, and retries for the client's `patienceMs` without paying twice. An error with `callId` has the id to repeat.
   * A call that the service fails throws CALL_FAILED and costs nothing. At the limit, this throws CALL_LIMIT_REACHED.
   */
  async call(route: string, options: CallOptions = {}): Promise<CallAnswer> {
    check(!this.isClosed, "METER_CLOSED", "this API is closed; `client.api` opens it again");
    const request = makeRequest(this.#meter, route, options);
    return this.window.within(request.id, options.id !== undefined, (call) => this.patiently(request, call));
  }

  /** What the ledger has recorded. The seller claims its calls every few seconds. */
  meter(): Promise<Meter> {
    return new Meters(this.session).get(this.#meter);
  }

  /** Waits for running calls, and closes the meter as `meters.close` does. */
  async close(): Promise<Meter> {
    this.isClosed = true;
    await this.window.drain();
    return new Meters(this.session).close(this.#meter);
  }

  private async patiently(request: Request, call: PendingCall): Promise<CallAnswer> {
    for (let failures = 0, deadline = Date.now() + this.session.client.patienceMs; ; ) {
      const access = this.#access ?? (await this.findSeller());
      try {
        return await this.attempt(access, request, call);
      } catch (error) {
        if (!(error instanceof SanquanError)) throw error;
        const { code, status } = error;
        const isLost = ["SELLER_UNREACHABLE", "SELLER_KEY_WRONG"].includes(code);
        const hasMoved = isLost && (await this.findSeller().catch(() => access)) !== access;
        // The seller's node may not know a new meter yet.
        const mayRecover =
          hasMoved || ["SELLER_UNREACHABLE", "METER_UNKNOWN"].includes(code) || status === 429 || status === 503;
        if (!mayRecover || Date.now() > deadline) throw this.explained(error, request.id, call);
        await backOff(failures++);
      }
    }
  }

  private explained(cause: SanquanError, callId: string, call: PendingCall): SanquanError {
    const { code, message, status } = cause;
    const advice = `the call may have been charged, so repeat it with id: "${callId}"`;
    if (call.inDoubt) return new SanquanError(code, `${message}; ${advice}`, { cause, status, callId });
    if (this.callsLeft > 0 || !USED_UP.includes(code)) return cause;
    return new SanquanError("CALL_LIMIT_REACHED", `all ${this.window.calls} calls are spent; open the API again`, {
      cause,
    });
  }

  private async attempt(
    { service, pass }: SellerAccess,
    { id, path, body, ...request }: Request,
    call: PendingCall,
  ): Promise<CallAnswer> {
    const signature = await this.sign("meter-total", utf8(String(call.total)));
    const headers = {
      ...request.headers,
      "Accept-Language": this.session.client.language,
      Authorization: `Sanquan-Call pass=${pass}, total=${call.total}, signature=${signature}`,
      ...(call.inDoubt && { "X-Sanquan-Retry": String(Math.floor(performance.now() - call.sinceMs)) }),
    };
    let [head, status] = [new Headers(), 0];
    const stream = service.ask({
      path,
      body,
      headers: () => Promise.resolve(headers),
      answerHeader: ANSWER_HEADER,
      idleMs: ANSWER_MS,
      onHead: (...seen) => void ([head, status] = seen),
    });
    const bytes = await collect(stream).catch((error: SanquanError) => {
      call.inDoubt = !NEVER_CHARGED.includes(error.code) && (call.inDoubt || leavesDoubt(error));
      throw error;
    });
    const [charged, repeated] = [head.get(ANSWER_HEADER) !== "free", head.get(ANSWER_HEADER) === "repeated"];
    Object.assign(call, { inDoubt: false, isPaid: charged && head.get("X-Sanquan-Meter") === this.#meter.id });
    const [contentType, text] = [head.get("Content-Type") ?? "", () => new TextDecoder().decode(bytes)];
    return { id, status, contentType, body: bytes, charged, repeated, text, json: () => JSON.parse(text()) };
  }

  /** The same access as before, unless the seller has published another address or key. */
  private async findSeller(): Promise<SellerAccess> {
    const service = await Service.find(this.session, this.#meter.seller);
    const pass = await this.sign("meter-pass", service.pin);
    if (this.#access?.pass !== pass || this.#access.service.address !== service.address)
      this.#access = { service, pass };
    return this.#access;
  }

  private async sign(domain: string, what: Bytes): Promise<string> {
    const { id, key } = this.#meter;
    return toHex(await key.sign(domainMessage(domain, this.session.client.chain, utf8(`${id}\n`), what)));
  }
}
