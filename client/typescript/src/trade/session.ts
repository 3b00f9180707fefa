// What the typed calls share: a client, the ledger's currencies, and reads that outlast a restarting or lagging node.
import { utf8 } from "../bytes.js";
import { type Chain, contentHash, hexDigest } from "../crypto/digest.js";
import { check, SanquanError } from "../error.js";
import type * as api from "../generated/answers.js";
import type { Text } from "../generated/wire.js";
import type { Outcome, RecordsOf } from "../http/answers.js";
import { backOff, parseJson, type Query } from "../http/nodes.js";
import type { Operation } from "../transaction.js";
import type { LedgerClient } from "./ledger_client.js";
import { type Money, type Price, readMoney, type WireMoney } from "./money.js";

type Stamped = { stamp: api.Stamp };
export type Fact = api.Fact;

/** `evidence` is a fingerprint, by default that of the reason. */
export type Plea = { reason: string; evidence?: string };

export const PATIENCE_MS = 30_000;
const FIRST_EDITION_RULES = 4;
const chainsWithEditions = new WeakSet<Chain>();
const knownPlaces = new WeakMap<Chain, Map<string, number>>();

export function hasCode(error: unknown, ...codes: string[]): error is SanquanError {
  return error instanceof SanquanError && codes.includes(error.code);
}

export function textsIn(facts: Pick<Fact, "name" | "value">[] = []): Record<string, string> {
  return Object.fromEntries(facts.map(({ name, value }) => [name, value]));
}

export class Session {
  constructor(readonly client: LedgerClient) {}

  get organisation(): string {
    check(this.client.identity, "NO_SIGNING_KEY", "this client has no identity; use client.as(organisation, key)");
    return this.client.identity.organisation;
  }

  /** The text in the client's language, or otherwise in the other one. */
  text(text?: Text): string {
    return text?.[this.client.language] || text?.en || text?.zh || "";
  }

  withEvidence({ reason, evidence }: Plea): Required<Plea> {
    return { reason, evidence: evidence ?? hexDigest(contentHash(this.client.chain), utf8(reason)) };
  }

  /** Whether the ledger's rules know editions, plans, renewals and refunds. A ledger never returns to earlier rules. */
  async hasEditions(): Promise<boolean> {
    if (chainsWithEditions.has(this.client.chain)) return true;
    const { rules = 1 } = await this.get<api.NodeStatus>("/v1/status");
    if (Number(rules) >= FIRST_EDITION_RULES) chainsWithEditions.add(this.client.chain);
    return chainsWithEditions.has(this.client.chain);
  }

  /** `what` is a plural, such as "refunds". */
  async requireEditions(what: string): Promise<void> {
    const advice = `${what} need rules version ${FIRST_EDITION_RULES}; \`sanquan status\` shows this ledger's version`;
    check(await this.hasEditions(), "UNSUPPORTED", advice);
  }

  send(...operations: Operation[]): Promise<Outcome> {
    return this.client.send(operations, { wait: "final" });
  }

  /** The refusal that the operation would get now, without leaving it on the ledger. */
  async wouldRefuse(operation: Operation): Promise<SanquanError | undefined> {
    const transaction = await this.client.build([operation]);
    const { accepted, receipt } = await this.client.dryRun(transaction);
    return accepted ? undefined : this.refusal({ id: transaction.id, accepted, receipt } as Outcome);
  }

  async file(path: string, query?: Query): Promise<Uint8Array> {
    for (let failures = 0, deadline = Date.now() + this.client.patienceMs; ; failures++) {
      try {
        return await this.client.file(path, query);
      } catch (error) {
        if (!hasCode(error, "UNREACHABLE", "TIMEOUT", "NOT_SEALED") || Date.now() > deadline) throw error;
      }
      await backOff(failures - 2);
    }
  }

  async get<T>(path: string, query?: Query): Promise<T> {
    return parseJson(await this.file(path, query));
  }

  /** Reads until the answer shows what we know to have happened. */
  async getWhen<T>(isCurrent: (answer: T) => boolean, path: string, query?: Query): Promise<T> {
    for (let failures = 0, deadline = Date.now() + this.client.patienceMs; ; failures++) {
      const answer = await this.get<T>(path, query);
      if (isCurrent(answer)) return answer;
      check(Date.now() < deadline, "TIMEOUT", "the node lags behind the ledger; repeat the call");
      await backOff(failures - 2);
    }
  }

  /** An answer that is no older than an outcome. */
  getAfter<T>(outcome: Outcome | undefined, path: string, query?: Query): Promise<T> {
    return this.getWhen<T & Stamped>(({ stamp }) => BigInt(stamp.height) >= BigInt(outcome?.height ?? 0), path, query);
  }

  async list<Page extends { next_cursor?: string }, T>(
    path: string,
    itemsOf: (page: Page) => T[],
    query: Query,
    limit = Infinity,
  ): Promise<T[]> {
    const found: T[] = [];
    let cursor: string | undefined;
    do {
      const page = await this.get<Page>(path, { ...query, cursor });
      found.push(...itemsOf(page));
      cursor = page.next_cursor === cursor ? undefined : page.next_cursor;
    } while (cursor && found.length < limit);
    return found.slice(0, limit);
  }

  async record<T>(key: string): Promise<T | undefined> {
    try {
      const { records } = await this.get<RecordsOf<T>>("/v1/records", { key });
      return records.find((entry) => entry.key === key)?.record;
    } catch (error) {
      if (error instanceof SanquanError && error.status === 404) return undefined;
      throw error;
    }
  }

  /** The id of what this organisation made under a reference. */
  async referenced(kind: string, reference: string): Promise<string | undefined> {
    return (await this.record<api.ReferenceRecord>(`reference/${this.organisation}/${kind}/${reference}`))?.subject;
  }

  /** Finds a sector by its code, its name, or the beginning of its name. */
  async sectorCode(text: string): Promise<string> {
    if (/^.\d+$/.test(text)) return text;
    const sectors = await this.list("/v1/records", (page: RecordsOf<api.SectorRecord>) => page.records, {
      key: "sector/",
    });
    const named = (matches: (name: string) => boolean) =>
      sectors.filter(({ record }) => Object.values(record.name ?? {}).some((name) => matches(name.toLowerCase())));
    const exact = named((name) => name === text.toLowerCase());
    const found = exact.length > 0 ? exact : named((name) => name.startsWith(text.toLowerCase()));
    check(found.length === 1, "BAD_REQUEST", `"${text}" does not name one sector; see \`sanquan record show sector/\``);
    return found[0].key.slice("sector/".length);
  }

  money(price: Price): Promise<Money> {
    return readMoney(price, async (currency) => {
      const known = knownPlaces.get(this.client.chain) ?? new Map<string, number>();
      const places = known.get(currency) ?? (await this.record<api.CurrencyRecord>(`currency/${currency}`))?.exponent;
      check(places !== undefined, "CURRENCY_UNKNOWN", `this ledger has no currency "${currency}"`);
      knownPlaces.set(this.client.chain, known.set(currency, places));
      return places;
    });
  }

  async optionalMoney(price?: Price | Partial<WireMoney>): Promise<Money | undefined> {
    return price === undefined ? undefined : this.money(price as Price);
  }

  /** The error for the first operation that a rule refused. */
  async refusal(outcome: Outcome): Promise<SanquanError> {
    const results = (outcome.receipt?.results ?? []) as api.OperationResult[];
    const refused = results.find(({ code }) => code !== "OK");
    return new SanquanError(
      refused?.code ?? outcome.receipt?.code ?? "REFUSED_BY_LEDGER",
      refused?.[this.client.language] ?? "the ledger refused the transaction",
      {
        transactionId: outcome.id,
        outcome,
        facts: textsIn(refused?.facts),
        wouldPass: textsIn(refused?.would_pass),
        money: await this.moneyIn(refused?.facts),
        wouldPassMoney: await this.moneyIn(refused?.would_pass),
      },
    );
  }

  /** A failure here must not hide the refusal that the facts explain. */
  private async moneyIn(facts: Fact[] = []): Promise<Record<string, Money>> {
    const found: Record<string, Money> = {};
    for (const { name, money } of facts) {
      const amount = await this.optionalMoney(money).catch(() => undefined);
      if (amount) found[name] = amount;
    }
    return found;
  }
}

/** Reads one after another, so that the first answer about a currency serves all the others. */
export async function readAll<Raw, T>(items: Raw[], read: (item: Raw) => Promise<T>): Promise<T[]> {
  const found = [];
  for (const item of items) found.push(await read(item));
  return found;
}

/** What the first operation created or changed. */
export function subjectOf(outcome: Outcome): string {
  const subject = outcome.receipt?.results?.[0]?.subject;
  check(subject, "BAD_ANSWER", `the receipt of transaction ${outcome.id} names no subject`);
  return subject;
}

/** The id that an earlier operation made under the same reference. Any other error is thrown again. */
export function firstUse(error: unknown): string {
  if (hasCode(error, "REFERENCE_USED") && error.facts?.used_by) return error.facts.used_by;
  throw error;
}
