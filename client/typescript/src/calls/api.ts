// Paid calls under one meter, as docs/reference/call-protocol.md defines them.
import { type Bytes, toHex, utf8 } from "../bytes.js";
import { domainMessage } from "../crypto/digest.js";
import { check, NotConnected, SanquanError } from "../error.js";
import { Service } from "../files/service.js";
import { backOff, collect, refusal } from "../http/nodes.js";
import type { CallOffer } from "../trade/call_offer.js";
import type { Listing } from "../trade/listings.js";
import { type Meter, Meters } from "../trade/meters.js";
import type { Session } from "../trade/session.js";
import { segment } from "../trade/values.js";
import { ANSWER_HEADER, type CallAnswer, readAnswer } from "./answer.js";
import type { OpenedMeter } from "./licence.js";
import { type PageOptions, Pager } from "./pages.js";
import { type CallLink, type CallOptions, type CallRequest, makeRequest, parseLink, withQuery } from "./request.js";
import { type DescribedRoute, inPathOrder, loadRoutes } from "./routes.js";
import { type PendingCall, CallWindow } from "./window.js";

export type { CallAnswer, CallOptions };

type SellerAccess = { service: Service; pass: string };
/** The deadline moves on while an answer arrives, so that a slow link does not use up the time for retries. */
type Patience = { deadline: number };

const SILENCE_MS = 40_000;
const USED_UP = ["CALL_TOTAL_NEEDED", "METER_ENDED", "METER_CLOSED"];
const NEVER_CHARGED = [...USED_UP, "CALL_FAILED", "CALL_ROUTE_UNKNOWN", "API_NOT_SERVED", "METHOD_NOT_ALLOWED"];

/** Whether the seller may have acted on an attempt without saying so. */
function leavesDoubt(error: SanquanError): boolean {
  return !error.problem && !(error.cause instanceof NotConnected);
}

/** A listing's API, with an open meter. Calls may run at once. Closing it brings back the rest of the deposit. */
export class Api {
  readonly offer: CallOffer;
  private readonly window: CallWindow;
  // Private names keep the meter's key and the pass out of logs.
  readonly #meter: OpenedMeter;
  #access?: SellerAccess;
  private described?: DescribedRoute[];
  private isClosed = false;

  constructor(
    private readonly session: Session,
    meter: OpenedMeter,
    private readonly listing?: Listing,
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
   * `route` may also be a link from an answer, such as "/readings/17?page=2".
   * A call that the service fails throws CALL_FAILED and costs nothing; the error's `retryAfterMs` may say when to try again.
   * At the limit, this throws CALL_LIMIT_REACHED.
   */
  async call(route: string, options: CallOptions = {}): Promise<CallAnswer> {
    // Otherwise nothing is awaited, so that a `close` right after this call waits for it.
    if (this.lacksNames(options)) await this.loadNames();
    return this.send(this.linkTo(route, options), options);
  }

  /**
   * Every page of a route. Each is a paid call, made as you iterate. With an `id`, a second run pays only for new pages.
   * It follows the `next` link of the Link header or of a JSON body. For cursors and page numbers, pass `nextPage`.
   */
  async *pages(route: string, options: PageOptions = {}): AsyncGenerator<CallAnswer> {
    if (this.lacksNames(options)) await this.loadNames();
    const { id, json, headers } = options;
    const call = (link: CallLink, number: number) => {
      const hasBody = number === 1 || this.methodOf(link) === "POST";
      return this.send(link, { headers, json: hasBody ? json : undefined, id: id && `${id}-${number}` });
    };
    yield* new Pager(call, this.routeNames, options).read(this.linkTo(route, options));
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

  private get routeNames(): string[] {
    return this.offer.routes.map(({ name }) => name);
  }

  private methodOf({ route }: CallLink): string {
    const method = this.offer.routes.find(({ name }) => name === route)?.method;
    check(method, "CALL_ROUTE_UNKNOWN", `"${route}" is not a route; the offer has ${this.routeNames.join(", ")}`);
    return method;
  }

  private lacksNames({ path = [] }: CallOptions): boolean {
    return !Array.isArray(path) && !this.described;
  }

  private async loadNames(): Promise<void> {
    this.described = this.listing && (await loadRoutes(this.session, this.listing));
  }

  private linkTo(route: string, { path = [], query = {} }: CallOptions): CallLink {
    const link = withQuery(parseLink(route), query);
    const values = Array.isArray(path) ? path : inPathOrder(this.described ?? [], link.route, path);
    return { ...link, values: [...link.values, ...values.map((value) => String(value ?? ""))] };
  }

  private async send(link: CallLink, options: CallOptions): Promise<CallAnswer> {
    check(!this.isClosed, "METER_CLOSED", "this API is closed; `client.api` opens it again");
    const [request, mayRepeat] = [makeRequest(this.methodOf(link), link, options), options.id !== undefined];
    const answer = await this.window.within(request.id, mayRepeat, (call) => this.patiently(request, call));
    // Such a body is the word of `serve`, which a program must not take for data.
    if (answer.status === 429 || answer.status === 503) throw refusal(answer, answer.body);
    return answer;
  }

  private async patiently(request: CallRequest, call: PendingCall): Promise<CallAnswer> {
    const patience = { deadline: Infinity };
    for (let failures = 0; ; ) {
      const access = this.#access ?? (await this.findSeller());
      try {
        return await this.attempt(access, request, call, patience);
      } catch (error) {
        if (!(error instanceof SanquanError)) throw error;
        const { code, status, retryAfterMs = 0 } = error;
        const isLost = ["SELLER_UNREACHABLE", "SELLER_KEY_WRONG"].includes(code);
        const hasMoved = isLost && (await this.findSeller().catch(() => access)) !== access;
        // The seller's node may not know a new meter yet.
        const mayRecover =
          hasMoved || ["SELLER_UNREACHABLE", "METER_UNKNOWN"].includes(code) || status === 429 || status === 503;
        // Patience counts from the first failure, because one stall may last longer than all of it.
        patience.deadline = Math.min(patience.deadline, Date.now() + this.session.client.patienceMs);
        if (!mayRecover || Date.now() + retryAfterMs >= patience.deadline)
          throw this.explained(error, request.id, call);
        await backOff(failures++, retryAfterMs);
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
    request: CallRequest,
    call: PendingCall,
    patience: Patience,
  ): Promise<CallAnswer> {
    const signature = await this.sign("meter-total", utf8(String(call.total)));
    const headers = {
      ...request.headers,
      "Accept-Language": this.session.client.language,
      Authorization: `Sanquan-Call pass=${pass}, total=${call.total}, signature=${signature}`,
      ...(call.inDoubt && { "X-Sanquan-Retry": String(Math.floor(performance.now() - call.sinceMs)) }),
    };
    let [head, status, heardMs] = [new Headers(), 0, 0];
    const stream = service.ask({
      path: `/v1/calls/${segment(this.#meter.id)}${request.link}`,
      body: request.body,
      headers: () => Promise.resolve(headers),
      answerHeader: ANSWER_HEADER,
      idleMs: SILENCE_MS,
      onHead: (...seen) => void ([head, status, heardMs] = [...seen, Date.now()]),
    });
    const onChunk = () => {
      patience.deadline += Date.now() - heardMs;
      heardMs = Date.now();
    };
    const bytes = await collect(stream, onChunk).catch((error: SanquanError) => {
      call.inDoubt = !NEVER_CHARGED.includes(error.code) && (call.inDoubt || leavesDoubt(error));
      throw error;
    });
    // A paid answer that cannot be unpacked stays in doubt, so that its error has the id that fetches it again.
    call.inDoubt = head.get(ANSWER_HEADER) !== "free";
    const answer = await readAnswer(request, status, head, bytes);
    Object.assign(call, { inDoubt: false, isPaid: answer.charged && head.get("X-Sanquan-Meter") === this.#meter.id });
    return answer;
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
