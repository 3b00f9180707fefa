// `client.cases`: what waits for an office's decision.
import { encode } from "../codec.js";
import { type Chain, contentHash, digest, hexDigest } from "../crypto/digest.js";
import { check } from "../error.js";
import type * as api from "../generated/answers.js";
import type * as decoded from "../generated/decoded.js";
import type { Level, ListingChange, RecordReview } from "../generated/wire.js";
import type { Outcome } from "../http/answers.js";
import type { Having } from "../http/answers.js";
import type { Operation } from "../transaction.js";
import { readStep, type Step } from "./assets.js";
import type { Money } from "./money.js";
import { readAll, type Session } from "./session.js";
import { type Duration, endMs, optionalTimeOf, sleep } from "./values.js";

type OfficeCase = Having<api.AssetSteps, "dataset">;

/** An asset or a listing, with all that your office owes it. */
export interface Case {
  /** The asset's code, or the listing's id. */
  id: string;
  isListing: boolean;
  title: string;
  description: string;
  asset: string;
  owners: string[];
  level: Level;
  content: string;
  price?: Money;
  steps: Step[];
  /** The end of the public notice. */
  notBefore?: Date;
  raw: OfficeCase;
}

export interface Approval {
  /** The fingerprint of your findings. */
  evidence: string;
  /** Replaces the owner's grading. */
  level?: Level;
  reason?: string;
  /** The end of a review; a year by default. */
  until?: Date | Duration;
}

const FIRST_SEEN_RULES = 3;

/** The digest of ledger/model/asset_as_seen.h, which binds an office's decision to the asset that it looked at. */
export function assetAsSeen(
  asset: decoded.AssetRecord,
  dataset: decoded.Dataset,
  description?: decoded.Text,
  chain?: Pick<Chain, "suite">,
): string {
  const { level, source_class, access, desensitised, owners, content, responsible_officer, processings } = asset;
  const facts = { level, source_class, access, desensitised, owners, content, responsible_officer, processings };
  const parts = [encode("AssetRecord", facts), encode("Dataset", dataset), encode("Text", description ?? {})];
  const hash = contentHash(chain);
  return hexDigest(hash, ...parts.map((part) => digest(hash, part)));
}
const CLOCK_MARGIN_MS = 100;

function owes({ steps }: Case, ...names: string[]): boolean {
  return steps.some(({ name }) => names.includes(name));
}

function reviews({ asset, steps }: Case, verdict: RecordReview): Operation[] {
  // SECURITY: we never sign a node's operation. It only tells us which kind of review is owed.
  return steps
    .flatMap(({ raw }) => raw.operation?.record_review ?? [])
    .map(({ kind, sector }) => ({ record_review: { ...verdict, asset, kind, sector } }));
}

/** A decision covers the case as you read it. If its asset has changed since, the ledger answers CASE_CHANGED. */
export class Cases {
  constructor(private readonly session: Session) {}

  /** The cases that wait for this office. */
  async list({ limit }: { limit?: number } = {}): Promise<Case[]> {
    const found = await this.session.list(
      "/v1/steps",
      (page: api.CasePage) => page.cases as OfficeCase[],
      { part: "office" },
      limit,
    );
    return readAll(found, (raw) => this.read(raw));
  }

  /** The case of an asset's code or a listing's id. Throws CASE_NOT_WAITING unless it waits for this office. */
  async get(name: string): Promise<Case> {
    const query = name.startsWith("L-") ? { listing: name } : { asset: name };
    const { cases } = await this.session.get<api.CasePage>("/v1/steps", query);
    check(cases.length > 0, "CASE_NOT_WAITING", `${name} does not wait for ${this.session.organisation} now`);
    const found = await this.read(cases[0] as OfficeCase);
    check(found.id === name, "BAD_ANSWER", "the node showed another case");
    return found;
  }

  /** Grades, certifies or reviews an asset, whichever this office owes. It waits for a notice that ends in seconds. */
  async approve(name: Case | string, { evidence, level, reason, until = "365d" }: Approval): Promise<Outcome> {
    const one = await this.named(name, false);
    const { asset } = one;
    const operations: Operation[] = [];
    if (level || owes(one, "grade")) {
      const grading = { asset, level: level ?? one.level, evidence, reason, seen: await this.seen(one) };
      operations.push({ review_grading: grading });
    }
    const [seen, now] = [await this.seen(one, level), await this.session.client.ledgerTime()];
    if (owes(one, "certify")) operations.push({ certify_asset: { asset, seen } });
    operations.push(...reviews(one, { passed: true, evidence, reason, seen, valid_until_ms: endMs(until, now) }));
    const pauseMs = (one.notBefore?.getTime() ?? 0) + CLOCK_MARGIN_MS - now;
    if (pauseMs > 0 && pauseMs < this.session.client.patienceMs) await sleep(pauseMs);
    return this.session.send(...operations);
  }

  /** Refuses a registration, or fails the asset in this office's review. */
  async refuse(name: Case | string, { reason, evidence }: { reason: string; evidence: string }): Promise<Outcome> {
    const one = await this.named(name, false);
    if (owes(one, "grade", "certify") && !one.raw.asset.certificate)
      return this.session.send({ change_asset_status: { asset: one.asset, change: "REFUSE", reason, evidence } });
    const operations = reviews(one, { passed: false, evidence, reason, seen: await this.seen(one) });
    check(operations.length, "BAD_REQUEST", "a certified asset cannot be refused; see `sanquan asset status --help`");
    return this.session.send(...operations);
  }

  /** Opens a listing at your exchange. */
  approveListing(name: Case | string): Promise<Outcome> {
    return this.decideListing(name, "APPROVE");
  }

  /** Ends a listing that waits for your exchange. */
  refuseListing(name: Case | string, { reason }: { reason: string }): Promise<Outcome> {
    return this.decideListing(name, "DELIST", reason);
  }

  private async decideListing(name: Case | string, change: ListingChange, reason?: string): Promise<Outcome> {
    const one = await this.named(name, true);
    return this.session.send({ change_listing: { listing: one.id, change, reason, seen: await this.seen(one) } });
  }

  private async named(name: Case | string, isListing: boolean): Promise<Case> {
    const one = typeof name === "string" ? await this.get(name) : name;
    check(
      one.isListing === isListing,
      "BAD_REQUEST",
      "decide an asset with approve or refuse, and a listing with approveListing or refuseListing",
    );
    return one;
  }

  /** Computed here, so that it covers what the caller was shown. */
  private async seen({ raw }: Case, level = raw.asset.level): Promise<string | undefined> {
    if (Number((await this.session.client.status()).rules ?? 1) < FIRST_SEEN_RULES) return undefined;
    return assetAsSeen({ ...raw.asset, level }, raw.dataset, raw.description, this.session.client.chain);
  }

  private async read(raw: OfficeCase): Promise<Case> {
    return {
      id: raw.listing ?? raw.code,
      isListing: raw.listing !== undefined,
      title: this.session.text(raw.dataset.title),
      description: this.session.text(raw.description),
      asset: raw.code,
      owners: raw.asset.owners.map(({ organisation }) => organisation),
      level: raw.asset.level,
      content: raw.asset.content,
      price: await this.session.optionalMoney(raw.listing_record?.terms?.price),
      steps: raw.steps.map((step) => readStep(this.session, step)),
      notBefore: optionalTimeOf(String(Math.max(0, ...raw.steps.map((step) => Number(step.not_before_ms ?? 0))))),
      raw,
    };
  }
}
