// `client.editions`: the numbered files of an asset. In Node.js, `client.publish` and `client.follow` handle the files too.
import { toHex } from "../bytes.js";
import { encode } from "../codec.js";
import { check, SanquanError } from "../error.js";
import type * as api from "../generated/answers.js";
import type { EditionRecord } from "../generated/decoded.js";
import type { ChangeSeries, EditionChange, EditionNote } from "../generated/wire.js";
import type { Outcome } from "../http/answers.js";
import { EDITION_VOUCHER_FORMAT, verifyEdition } from "../proof/edition.js";
import { verifyVoucher } from "../proof/voucher.js";
import type { Operation } from "../transaction.js";
import { Holdings } from "./holdings.js";
import { type Edition, readEdition, readSeries, type Series } from "./series.js";
import { hasCode, type Session, textsIn } from "./session.js";
import { type Id, idOf, segment, sleep } from "./values.js";

/** With one of your own, each edition says whether it is `included`. */
export type Entitlement = { grant?: Id; order?: Id };

export interface EditionQuery extends Entitlement {
  after?: number;
  /** Begins with the newest edition, or with the one below `before`. */
  newest?: boolean;
  before?: number;
  limit?: number;
}

export interface EditionOptions {
  /** What the data is about, in ISO 8601. It is the ledger's day by default, or that of the corrected edition. */
  date?: string;
  note?: string;
  /** The edition that it corrects. A one-off file's present edition is always replaced. */
  replaces?: number;
  /** The standard that the correction of a one-off file follows; GBT-36344-2018, on data quality, by default. */
  standard?: string;
}

/** A file as the ledger records it. */
export interface EditionFile extends EditionOptions {
  /** Its fingerprint. */
  content: string;
  size?: number;
  name?: string;
}

// A policy may require that each processing step cites a standard.
const STANDARD = "GBT-36344-2018";
const REPEATS_SOUGHT_MAX = 100;
const FIRST_CALENDAR_RULES = 5;
const PAGE_SIZE = 200;
const POLL_MS = 100;

function editionsPath(asset: string): string {
  return `/v1/assets/${segment(asset)}/editions`;
}

function entitlementQuery({ grant, order }: Entitlement): { grant?: string; order?: string } {
  return { grant: grant && idOf(grant), order: order && idOf(order) };
}

export function checkEditionNumber(number: number): void {
  check(Number.isInteger(number) && number > 0 && number < 2 ** 32, "BAD_NUMBER", "editions are numbered from 1");
}

/** `what` is a plural. */
export async function requireCalendars(session: Session, what: string): Promise<void> {
  const { rules = 1 } = await session.get<api.NodeStatus>("/v1/status");
  const advice = `${what} need rules version ${FIRST_CALENDAR_RULES}; \`sanquan status\` shows this ledger's version`;
  check(Number(rules) >= FIRST_CALENDAR_RULES, "UNSUPPORTED", advice);
}

/** One request, whose cost does not depend on the number of editions. */
export async function editionPage(session: Session, asset: string, query: EditionQuery): Promise<api.EditionPage> {
  await session.requireEditions("editions");
  const { after, newest, before, limit = PAGE_SIZE } = query;
  const page = { after, before, newest: newest || undefined, limit: Math.min(limit, PAGE_SIZE) };
  return session.get(editionsPath(asset), { ...page, ...entitlementQuery(query) });
}

/** Adds an edition to a series. With `oneOff`, it corrects a one-off file whose fingerprint is now `oneOff.content`. */
export function editionOperation(
  asset: string,
  { content, size = 0, date, note, replaces, name, standard = STANDARD }: EditionFile,
  oneOff?: { content: string; publisher: string },
): Operation {
  const edition: EditionNote = { size: String(size), date, note, replaces, name };
  if (!oneOff) return { record_collection: { asset, content, edition } };
  const tool = { kind: "STEP_TRANSFORMATION" as const, tool: "sanquan publish", tool_version: "1", standard };
  const steps = [{ ...tool, input: oneOff.content, output: content, operator: oneOff.publisher }];
  return { process_asset: { asset, steps, edition } };
}

export class Editions {
  constructor(private readonly session: Session) {}

  /** How many editions there are, and whether they came as promised. */
  async series(asset: string): Promise<Series> {
    return readSeries((await editionPage(this.session, asset, { newest: true, limit: 1 })).series);
  }

  /** The editions in ascending order, or with `newest` in descending order. */
  async list(asset: string, { limit = Infinity, ...query }: EditionQuery = {}): Promise<Edition[]> {
    const found: Edition[] = [];
    while (found.length < limit) {
      const last = found.at(-1)?.number;
      const from = last === undefined ? {} : query.newest ? { before: last } : { after: last };
      const page = await editionPage(this.session, asset, { ...query, ...from, limit: limit - found.length });
      found.push(...page.editions.map(readEdition));
      const reached = found.at(-1)?.number;
      if (reached === last || (query.newest ? reached === 1 : !page.next_after)) break;
    }
    return found;
  }

  get(asset: string, number: number, entitlement: Entitlement = {}): Promise<Edition> {
    return this.load(asset, number, undefined, entitlement);
  }

  /**
   * Records a file's fingerprint as the next edition of a series, or as the correction of a one-off file.
   * A repeat returns the first edition. Your delivery service must have the file; `client.publish` sees to both.
   */
  async record(asset: string, file: EditionFile): Promise<Edition> {
    if (file.replaces !== undefined) checkEditionNumber(file.replaces);
    const { series, editions } = await editionPage(this.session, asset, { newest: true, limit: REPEATS_SOUGHT_MAX });
    if (series.live) {
      // The ledger would take the same bytes again after midnight, a withdrawal or a further correction.
      const isSame = ({ content, date, replaces }: Edition) =>
        content === file.content && (file.replaces ? replaces === file.replaces : date === (file.date || date));
      const first = editions.map(readEdition).find(isSame);
      return first ?? this.publish(asset, editionOperation(asset, file));
    }
    const { content } = (await this.session.get<api.Asset>(`/v1/assets/${segment(asset)}`)).asset;
    const present = editions.at(0);
    if (present?.content === file.content && content === file.content) return readEdition(present);
    return this.publish(asset, editionOperation(asset, file, { content, publisher: this.session.organisation }));
  }

  /** Says that the period of this date has no data. It is then not late, and subscribers do not pay for it. */
  async noData(asset: string, date: string): Promise<Series> {
    await requireCalendars(this.session, "periods without data");
    return this.changeSeries(asset, { change: "SAY_NO_DATA", date });
  }

  /** Takes your edition off sale. Whoever has paid for it keeps it. */
  withdraw(asset: string, number: number, { reason }: { reason: string }): Promise<Edition> {
    return this.change(asset, number, "WITHDRAW_EDITION", reason);
  }

  /** An office refuses a waiting edition, stops a published one, or upholds a stop on appeal. */
  stop(asset: string, number: number, { reason }: { reason: string }): Promise<Edition> {
    return this.change(asset, number, "STOP_EDITION", reason);
  }

  /** An office lets a waiting edition out, or lifts a stop. */
  approve(asset: string, number: number, { reason }: { reason?: string } = {}): Promise<Edition> {
    return this.change(asset, number, "APPROVE_EDITION", reason);
  }

  /** An owner, a seller or a buyer takes a stop to the leading group. */
  appeal(asset: string, number: number, { reason }: { reason: string }): Promise<Edition> {
    return this.change(asset, number, "APPEAL_EDITION", reason);
  }

  /** An office demands to see each edition before it is published. */
  reviewEach(asset: string): Promise<Series> {
    return this.changeSeries(asset, { change: "REVIEW_EACH_EDITION" });
  }

  reviewNone(asset: string): Promise<Series> {
    return this.changeSeries(asset, { change: "REVIEW_NO_EDITION" });
  }

  /** The owners let an organisation publish alone. With `byServer`, its delivery keys may publish too. */
  allow(asset: string, publisher: string, { byServer }: { byServer?: boolean } = {}): Promise<Series> {
    return this.changeSeries(asset, { change: "ALLOW_PUBLISHER", publisher, by_server: byServer });
  }

  forbid(asset: string, publisher: string): Promise<Series> {
    return this.changeSeries(asset, { change: "FORBID_PUBLISHER", publisher });
  }

  /** The verified voucher of an edition and of your `order`, by default one that includes it. `verifyEdition` checks it. */
  async voucher(asset: string, number: number, { order }: { order?: Id } = {}): Promise<Uint8Array> {
    const id = order ? idOf(order) : await this.includingOrder(asset, number);
    const { included } = await this.get(asset, number, { order: id });
    check(included === "OK", included ?? "BAD_ANSWER", `order ${id} does not include edition ${number}`);
    const records = [
      await this.session.file("/v1/proofs/trade", { id }),
      await this.sealedRecord(`edition/${asset}/${number}`),
    ];
    const voucher = encode("TradeVoucher", {
      format: EDITION_VOUCHER_FORMAT,
      records: records.map((one) => toHex(one)),
    });
    const { trade, edition } = verifyEdition(voucher, this.session.client.chain.id);
    check(trade.id === id && edition.number === number, "BAD_ANSWER", "the node proved something else");
    return voucher;
  }

  /** A proof is of the last sealed block, which may not have a new edition yet. */
  private async sealedRecord(key: string): Promise<Uint8Array> {
    const { session } = this;
    check(
      await session.record(key),
      "EDITION_UNKNOWN",
      "this file has no editions yet; orders.voucher proves its purchase",
    );
    for (const deadline = Date.now() + session.client.patienceMs; ; await sleep(POLL_MS)) {
      const voucher = await session.file("/v1/proofs/state", { key });
      const record = verifyVoucher(voucher, session.client.chain.id).fact.value as EditionRecord | undefined;
      if (Number(record?.published_ms) > 0 || Date.now() > deadline) return voucher;
    }
  }

  /** The earliest one, which has paid for the edition. */
  private async includingOrder(asset: string, number: number): Promise<string> {
    for (const { order } of (await new Holdings(this.session).get(asset))?.licences ?? [])
      if (order && (await this.get(asset, number, { order })).included === "OK") return order;
    throw new SanquanError("EDITION_NOT_INCLUDED", `none of your orders includes edition ${number} of ${asset}`);
  }

  private async publish(asset: string, operation: Operation): Promise<Edition> {
    const outcome = await this.session.send(operation).catch((error) => {
      if (hasCode(error, "EDITION_EXISTS") && error.outcome) return error.outcome;
      throw error;
    });
    const facts = textsIn(outcome.receipt?.results?.[0]?.facts);
    const number = Number(facts.edition);
    check(number > 0, "BAD_ANSWER", `the receipt of transaction ${outcome.id} names no edition`);
    const edition = await this.load(asset, number, outcome);
    if (facts.same_period_as) edition.samePeriodAs = Number(facts.same_period_as);
    if (facts.older_than) edition.olderThan = Number(facts.older_than);
    return edition;
  }

  private async change(asset: string, edition: number, change: EditionChange, reason?: string): Promise<Edition> {
    checkEditionNumber(edition);
    await this.session.requireEditions("editions");
    return this.load(asset, edition, await this.session.send({ change_edition: { asset, edition, change, reason } }));
  }

  private async changeSeries(asset: string, change: ChangeSeries): Promise<Series> {
    await this.session.requireEditions("series");
    const outcome = await this.session.send({ change_series: { asset, ...change } });
    const page = await this.session.getAfter<api.EditionPage>(outcome, editionsPath(asset), { limit: 1 });
    return readSeries(page.series);
  }

  private async load(asset: string, number: number, after?: Outcome, entitlement: Entitlement = {}): Promise<Edition> {
    checkEditionNumber(number);
    await this.session.requireEditions("editions");
    // A node that lags would not know a new edition yet.
    if (after) await this.session.getAfter(after, editionsPath(asset), { limit: 1 });
    const path = `${editionsPath(asset)}/${number}`;
    const { edition } = await this.session.get<api.EditionAnswer>(path, entitlementQuery(entitlement));
    check(edition.asset === asset && edition.number === number, "BAD_ANSWER", "the node showed another edition");
    return readEdition(edition);
  }
}

// Released programs import this name from here.
export type { RawEditionPage } from "../http/answers.js";
