// The client that applications use: it reads, signs and submits on behalf of one organisation.
import { toHex, utf8 } from "./bytes.js";
import { ledgerTime } from "./clock.js";
import type { Chain } from "./crypto/digest.js";
import { authorization, type Signer } from "./crypto/signer.js";
import { check, SanquanError } from "./error.js";
import type * as api from "./generated/answers.js";
import type { DryRun, LedgerEvent, Outcome, Prepared, RecordsOf, Row, Status, Tables } from "./http/answers.js";
import { follow } from "./http/events.js";
import { type Call, type Fetch, Nodes, parseJson, type Query } from "./http/nodes.js";
import { submit, type SubmitOptions } from "./http/submit.js";
import { withUseReferences } from "./references.js";
import { Assets } from "./trade/assets.js";
import { Balances } from "./trade/balances.js";
import { Books } from "./trade/books.js";
import { Cases } from "./trade/cases.js";
import { Editions } from "./trade/editions.js";
import { Holdings } from "./trade/holdings.js";
import type { Identity, LedgerClient } from "./trade/ledger_client.js";
import { Listings } from "./trade/listings.js";
import { Meters } from "./trade/meters.js";
import { Offers } from "./trade/offers.js";
import { Orders } from "./trade/orders.js";
import { Ownership } from "./trade/ownership.js";
import { Rights } from "./trade/rights.js";
import { PATIENCE_MS, Session } from "./trade/session.js";
import { type BuildOptions, type Operation, Transaction, VALIDITY_MS } from "./transaction.js";

export interface ClientOptions {
  /** Base addresses, in order of preference. */
  nodes: string[];
  chain: Chain;
  /** The language of the nodes' messages. */
  language?: "zh" | "en";
  fetch?: Fetch;
}

export interface EventOptions {
  /** The `data.position` of the last block that you have handled, or its height; the current height by default. */
  after?: string | number | bigint;
  signal?: AbortSignal;
  /** Hears of each failed connection. The stream keeps trying. */
  onRetry?: (error: Error) => void;
}

export type { Identity };

export class Client implements LedgerClient {
  readonly chain: Chain;
  language: "zh" | "en";
  identity?: Identity;
  /** How long the typed calls wait for a seller or a node to come back. */
  patienceMs = PATIENCE_MS;
  private nodes: Nodes;

  constructor(options: ClientOptions) {
    this.chain = options.chain;
    this.language = options.language ?? "en";
    this.nodes = new Nodes(options.nodes, options.fetch);
  }

  /** Asks a node for its chain. Pass `chain` to refuse any other; without it, you take the node's word. */
  static async connect(options: Omit<ClientOptions, "chain"> & { chain?: Chain }): Promise<Client> {
    const nodes = new Nodes(options.nodes, options.fetch);
    const status = parseJson<Status>(await nodes.ask({ path: "/v1/status" }));
    check(/^[0-9a-f]{64}$/.test(status.chain_id), "BAD_ANSWER", `${nodes.current} is not a Sanquan node`);
    const chain = options.chain ?? { id: status.chain_id, hash: status.hash };
    check(
      chain.id === status.chain_id,
      "WRONG_CHAIN",
      `${nodes.current} serves chain ${status.chain_id}, not ${chain.id}`,
    );
    const client = new Client({ ...options, chain: status.suite === "sm" ? { suite: "sm", ...chain } : chain });
    client.nodes = nodes;
    return client;
  }

  /** The address of the node in use. */
  get node(): string {
    return this.nodes.current;
  }

  /** What is for sale. */
  get listings(): Listings {
    return new Listings(new Session(this));
  }

  /** Each step of an order. */
  get orders(): Orders {
    return new Orders(new Session(this));
  }

  /** The numbered files of an asset. */
  get editions(): Editions {
    return new Editions(new Session(this));
  }

  /** What this organisation has licences for, and who its customers are. */
  get holdings(): Holdings {
    return new Holdings(new Session(this));
  }

  /** Prices that hold for one buyer. */
  get offers(): Offers {
    return new Offers(new Session(this));
  }

  /** What stands between an asset and its first sale. */
  get assets(): Assets {
    return new Assets(new Session(this));
  }

  /** Grants and licences. */
  get rights(): Rights {
    return new Rights(new Session(this));
  }

  /** What waits for this office to decide. */
  get cases(): Cases {
    return new Cases(new Session(this));
  }

  /** This organisation's month and invoices. */
  get books(): Books {
    return new Books(new Session(this));
  }

  /** What this organisation can spend. */
  get balances(): Balances {
    return new Balances(new Session(this));
  }

  /** The sale of a whole asset. */
  get ownership(): Ownership {
    return new Ownership(new Session(this));
  }

  /** The calls and the deposits of APIs. */
  get meters(): Meters {
    return new Meters(new Session(this));
  }

  /** A client for the same nodes that acts for this organisation. */
  as(organisation: string, ...signers: Signer[]): this {
    return Object.assign(Object.create(Object.getPrototypeOf(this)), this, { identity: { organisation, signers } });
  }

  /** Reads any path of docs/openapi.yaml. `Answer<PATH>` is its type. */
  async get<T = Record<string, unknown>>(path: string, query?: Query): Promise<T> {
    return parseJson(await this.file(path, query));
  }

  /** Reads a proof or a CSV page. */
  file(path: string, query?: Query): Promise<Uint8Array> {
    return this.nodes.ask(this.signed({ path, query }));
  }

  async post<T>(path: string, json: unknown): Promise<T> {
    return parseJson(await this.nodes.ask(this.signed({ path, body: utf8(JSON.stringify(json)) })));
  }

  status(): Promise<Status> {
    return this.get("/v1/status");
  }

  /** The time from which deadlines count, in milliseconds: this machine's clock, or the last block's time if that is later. */
  ledgerTime(): Promise<number> {
    return ledgerTime(this.nodes);
  }

  /** The organisation that registered this key. */
  async organisationOf(signer: Signer): Promise<string> {
    const asker = this.as("", signer);
    try {
      const { records } = await asker.get<RecordsOf<api.KeyRecord>>("/v1/records", {
        key: `key/${signer.id}`,
      });
      return records[0].record.organisation;
    } catch (error) {
      // An employee's key has no such record, and older nodes lack the route that knows all keys.
      if (!(error instanceof SanquanError && ["NOT_FOUND", "FORBIDDEN"].includes(error.code))) throw error;
      return (await asker.get<api.KeyAnswer>(`/v1/keys/${signer.id}`)).organisation;
    }
  }

  /** Each page of a list, fetched when you ask for it. A feed ends when it has nothing new. */
  async *pages<T = Record<string, unknown>>(path: string, query: Query = {}): AsyncGenerator<T> {
    for (let cursor = query.cursor; ; ) {
      const page = await this.get<T & { next_cursor?: string }>(path, { ...query, cursor });
      yield page as T;
      if (!page.next_cursor || page.next_cursor === cursor) return;
      cursor = page.next_cursor;
    }
  }

  /** Each item on every page, as in `items("/v1/assets", "assets")`. */
  async *items<T = Record<string, unknown>>(path: string, member: string, query?: Query): AsyncGenerator<T> {
    for await (const page of this.pages<Record<string, T[]>>(path, query)) {
      check(
        Array.isArray(page[member]),
        "BAD_REQUEST",
        `${path} has no list "${member}"; it has ${Object.keys(page).join(", ")}`,
      );
      yield* page[member];
    }
  }

  /** The rows of the journal that you may see. docs/reference/journal.md lists the filters. */
  async *journal(query?: Query): AsyncGenerator<Row> {
    for await (const page of this.pages<Tables>("/v1/journal", query)) yield* page.tables[0].rows;
  }

  /** A report of docs/reference/reports.md, such as "market-day". */
  report(name: string, query?: Query): Promise<Tables> {
    return this.get(`/v1/reports/${name}`, query);
  }

  /** Every block once and in order, and the nodes' alarms, until you leave the loop or abort. */
  async *events({ after, signal, onRetry }: EventOptions = {}): AsyncGenerator<LedgerEvent> {
    yield* follow(
      this.nodes,
      this.signed({ path: "/v1/events", signal }),
      after ?? (await this.status()).height,
      onRetry,
    );
  }

  /** Builds an unsigned transaction locally. From rules version 3 on, a paid use without a `reference` gets a random one. */
  async build(operations: Operation[], options: Partial<BuildOptions> = {}): Promise<Transaction> {
    const sender = options.sender ?? this.identity?.organisation;
    check(sender, "NO_SIGNING_KEY", "this client has no identity; use client.as(organisation, key)");
    const completed = await withUseReferences(this.nodes, operations);
    const validUntilMs = options.validUntilMs ?? (await this.ledgerTime()) + VALIDITY_MS;
    return Transaction.build(this.chain, completed, { ...options, sender, validUntilMs });
  }

  /** As `build`, but a node encodes the transaction too. BAD_ANSWER if its bytes say anything else. */
  async prepare(operations: Operation[], options?: Partial<BuildOptions>): Promise<Transaction> {
    const asked = await this.build(operations, options);
    const { id, body, message } = await this.post<Prepared>("/v1/transactions:prepare", asked.content);
    check(
      id === asked.id && body === toHex(asked.body) && message === toHex(asked.message),
      "BAD_ANSWER",
      `${this.node} prepared a different transaction than you asked for; nothing was signed`,
    );
    return asked;
  }

  /** The receipt that a transaction would get now. Your own signatures are withheld, so the node cannot submit it. */
  dryRun(transaction: Transaction): Promise<DryRun> {
    const signatures = transaction.signatures.filter(
      ({ key_id }) => !this.identity?.signers.some(({ id }) => id === key_id),
    );
    return this.post("/v1/transactions:dry-run", { ...transaction.toJSON(), signatures });
  }

  /** Submits with safe retries. A rule's refusal is an outcome, so read `accepted`. TIMEOUT means that the outcome is unknown. */
  submit(transaction: Transaction, options: SubmitOptions = {}): Promise<Outcome> {
    return submit(this.nodes, (call) => this.signed(call, "application/x-protobuf"), transaction, options);
  }

  /** Builds, signs and submits. When a rule refuses an operation, it throws that code with the `outcome`. */
  async send(operations: Operation[], options: Partial<BuildOptions> & SubmitOptions = {}): Promise<Outcome> {
    const transaction = await this.build(operations, options);
    const outcome = await this.submit(await transaction.sign(...(this.identity?.signers ?? [])), options);
    if (outcome.accepted !== false) return outcome;
    throw await new Session(this).refusal(outcome);
  }

  /** The voucher of a sealed transaction, for `verifyVoucher`. */
  receiptVoucher(id: string): Promise<Uint8Array> {
    return this.file(`/v1/proofs/receipt/${encodeURIComponent(id)}`);
  }

  /** The voucher of a record or of its absence, now or at an earlier height. */
  stateVoucher(key: string, at?: string | number): Promise<Uint8Array> {
    return this.file("/v1/proofs/state", { key, at });
  }

  private signed(call: Call, contentType = "application/json"): Call {
    const headers = async (method: string, target: string) => {
      const plain = { "Accept-Language": this.language, ...(call.body && { "Content-Type": contentType }) };
      const signer = this.identity?.signers[0];
      return signer
        ? { ...plain, Authorization: await authorization(this.chain, signer, method, target, call.body) }
        : plain;
    };
    return { ...call, headers };
  }
}
