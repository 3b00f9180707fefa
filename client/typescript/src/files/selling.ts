// Selling a file that one organisation owns alone.
import { stat } from "node:fs/promises";
import { basename, extname } from "node:path";
import { check, SanquanError } from "../error.js";
import type * as api from "../generated/answers.js";
import type { AccessLevel, Level, RegisterAsset, Text } from "../generated/wire.js";
import type { Outcome } from "../http/answers.js";
import { type RawSale, readSale, type Sale } from "../trade/assets.js";
import { type EditionFile, editionOperation, editionPage, requireCalendars } from "../trade/editions.js";
import { type Listing, Listings } from "../trade/listings.js";
import type { Money, Price } from "../trade/money.js";
import { planTerms } from "../trade/plans.js";
import { grantOperation, nextSaleStep, offerOperation, stageOperation } from "../trade/sale_operations.js";
import { type Frequency, periodOf } from "../trade/series.js";
import { hasCode, type Session, subjectOf } from "../trade/session.js";
import { checkFee } from "../trade/tariffs.js";
import { type Duration, durationMs, segment, sleep } from "../trade/values.js";
import { type Vat, withVat } from "../trade/vat.js";
import type { Operation } from "../transaction.js";
import { fingerprint, withFiles } from "./disk.js";
import { keepEdition } from "./kept_editions.js";
import { dateInName } from "./publishing.js";
import { ServedFiles } from "./served_files.js";

/** For co-owners, operators, taxes and personal data, use `sanquan sell`. */
export interface SellOptions {
  title: string;
  /** A code or a name. */
  sector: string;
  price: Price;
  /** For a new listing. `listings.setVat` changes it later. */
  vat?: Vat;
  /** Of each licence. */
  term: Duration;
  description?: string;
  purposes?: string[];
  /** Needed if the network has several. */
  exchange?: string;
  /** The exchange's share, in basis points; its tariff by default. */
  fee?: number;
  /** A government body must name it. */
  source?: "ENTERPRISE_DATA" | "PUBLIC_DATA";
  level?: Level;
  /** Who may see the description; everybody by default. */
  access?: AccessLevel;
  /** The file's name by default. */
  identifier?: string;
  /** Makes the file the first edition of a series, and the licence a subscription. `publish` adds the next ones. */
  updates?: Frequency;
  /** How far back a subscription includes editions. */
  history?: Duration | "all";
  /** The plan's name. `listings.addPlan` adds others. */
  plan?: string;
  /** Lists the file anew after a refusal or a withdrawal. */
  again?: boolean;
  /** How long to wait for the offices. */
  wait?: Duration;
}

const STANDING = ["COMPLIANCE_CHECK", "LISTED", "PAUSED"];
const POLL_MS = 500;
const MEDIA_TYPES: Record<string, string> = {
  ".csv": "text/csv",
  ".json": "application/json",
  ".pdf": "application/pdf",
  ".txt": "text/plain",
  ".xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
  ".xml": "application/xml",
  ".zip": "application/zip",
};

function textOf(text: string): Text {
  return /\p{Script=Han}/u.test(text) ? { zh: text } : { en: text };
}

function hasEnded({ raw }: Sale): boolean {
  return raw.asset.status === "ASSET_REFUSED" || raw.asset.status === "ASSET_CANCELLED";
}

export class Seller {
  private last?: Outcome;
  private readonly termMs: number;
  /** Describes edition 1 of a series. */
  private firstEdition?: EditionFile;

  constructor(
    private readonly session: Session,
    private readonly options: SellOptions,
    private readonly price: Money,
  ) {
    this.termMs = durationMs(options.term);
    check(price.minor > 0 && this.termMs > 0, "BAD_REQUEST", "the price and the term must be above zero");
    checkFee(options.fee);
    check(options.updates || !options.history, "BAD_REQUEST", "only a series has a `history`; pass `updates` too");
  }

  async sell(file: string, profileFolder?: string): Promise<Sale> {
    const { organisation } = this.session;
    const waitMs = durationMs(this.options.wait ?? "0s");
    const { updates, plan } = this.options;
    // A malformed history must register nothing.
    planTerms({ history: this.options.history });
    if (updates || plan) await this.session.requireEditions("series and plans");
    if (updates === "working-days") await requireCalendars(this.session, "promises of working days");
    if (this.options.vat) await this.session.requireEditions("VAT rates");
    const served = profileFolder ? new ServedFiles(profileFolder, organisation) : undefined;
    let known = this.options.identifier ? undefined : await served?.find(file);
    if (known && this.options.again && hasEnded(await this.load(known.asset))) known = undefined;
    const content = await fingerprint(file, known?.salt, this.session.client.chain);
    const asset = known?.asset ?? (await this.register(await this.registration(file, content)));
    let sale = await this.load(asset);
    check(!hasEnded(sale), "SALE_ENDED", `${asset} was refused or cancelled; pass \`again\` to start anew`);
    check(
      sale.raw.asset.content === content,
      "NOT_AS_REGISTERED",
      `${file} differs from the registered asset ${asset}; pass a new \`identifier\` to sell it as another`,
    );
    check(
      sale.raw.owners.join() === organisation,
      "BAD_REQUEST",
      `${asset} has other owners; continue with \`sanquan sell\``,
    );
    if (updates) await this.prepareSeries(asset, { file, content, salt: known?.salt }, served);
    await served?.add(asset, file);
    await this.withOwnListing(sale);
    for (const deadline = Date.now() + waitMs; ; sale = await this.load(asset)) {
      sale = await this.withOwnListing(await this.advance(sale));
      if (sale.onSale || Date.now() >= deadline) return sale;
      await sleep(POLL_MS);
    }
  }

  private async prepareSeries(
    asset: string,
    { file, content, salt }: { file: string; content: string; salt?: string },
    served?: ServedFiles,
  ): Promise<void> {
    const { series } = await editionPage(this.session, asset, { limit: 1 });
    const advice = `run \`sanquan sell ${file} --asset ${asset} --updates ${this.options.updates}\``;
    check(series.live, "NOT_AS_REGISTERED", `${asset} is a one-off file; to make it a series, ${advice}`);
    const copy = served && (await keepEdition(served.folder, this.session.client.chain, { asset, file, salt }));
    check(!copy || copy.content === content, "FILE_CHANGED", `${file} is still being written`);
    const { size } = copy ?? (await withFiles(() => stat(file)));
    if (!series.newest) this.firstEdition = { content, size, name: basename(file), date: dateInName(file) };
  }

  private async registration(file: string, content: string): Promise<RegisterAsset> {
    const { organisation } = this.session;
    const { title, description, source, level = "GENERAL", access = "PUBLIC", identifier, updates } = this.options;
    const path = `/v1/organisations/${segment(organisation)}`;
    const { name, kind, region } = (await this.session.get<api.Organisation>(path)).organisation;
    check(source || kind !== "GOVERNMENT_BODY", "BAD_REQUEST", "a government body must name the data's `source`");
    return {
      dataset: {
        catalogue: organisation,
        identifier: identifier ?? basename(file),
        title: textOf(title),
        access,
        publisher: name?.en || name?.zh,
        media_type: MEDIA_TYPES[extname(file).toLowerCase()] ?? "application/octet-stream",
        ...(updates && { real_time: true, accrual_periodicity: periodOf(updates) }),
      },
      details: description ? { description: textOf(description) } : undefined,
      owners: [{ organisation, basis_points: 10_000 }],
      responsible_officer: organisation,
      sector: await this.session.sectorCode(this.options.sector),
      source_class: source ?? "ENTERPRISE_DATA",
      content,
      region,
      level,
    };
  }

  /** A dry run finds an earlier registration without leaving a refusal on the ledger. */
  private async register(register_asset: RegisterAsset): Promise<string> {
    try {
      const refusal = await this.session.wouldRefuse({ register_asset });
      if (refusal) throw refusal;
      this.last = await this.session.send({ register_asset });
      return subjectOf(this.last);
    } catch (error) {
      if (hasCode(error, "DUPLICATE_DATASET") && error.facts?.asset) return error.facts.asset;
      throw error;
    }
  }

  private async load(asset: string): Promise<Sale> {
    const raw = await this.session.getAfter<RawSale>(this.last, `/v1/assets/${segment(asset)}/steps`, {
      seller: this.session.organisation,
      price: `${this.price.minor}:${this.price.currency}`,
      term_ms: this.termMs,
      purpose: this.options.purposes?.join() || undefined,
      exchange: this.options.exchange,
    });
    check(raw.code === asset, "BAD_ANSWER", "the node showed another asset");
    return readSale(this.session, raw);
  }

  /** The node names one of the asset's listings, which may be of another plan than ours. */
  private async withOwnListing(sale: Sale): Promise<Sale> {
    const listings = new Listings(this.session);
    const isOurs = ({ price, termMs, plan, fee }: Listing) =>
      fee === (this.options.fee ?? fee) &&
      String(price) === String(this.price) &&
      termMs === this.termMs &&
      (!plan || plan.name === (this.options.plan ?? ""));
    const named = sale.listing && (await listings.get(sale.listing));
    if (!named || isOurs(named)) return sale;
    const others = named.plan ? await listings.list(sale.asset) : [];
    const own = others.find((one) => one.seller === named.seller && STANDING.includes(one.status) && isOurs(one));
    const advice = "use listings.addPlan or listings.reprice, or withdraw it and pass `again`";
    check(own, "NOT_AS_REGISTERED", `listing ${named.id} has another plan, price or term, or another fee; ${advice}`);
    return { ...sale, listing: own.id, onSale: own.status === "LISTED" };
  }

  /** Signs each of our steps at most once, whatever the node says. */
  private async advance(sale: Sale, signed: string[] = []): Promise<Sale> {
    const { step, blocked } = nextSaleStep(sale.raw, signed);
    if (!step) {
      if (!blocked) return sale;
      const message = `${this.session.text(blocked.sentence)} See assets.steps("${sale.asset}").`;
      throw new SanquanError(blocked.refusal?.code ?? "REFUSED_BY_LEDGER", message);
    }
    const first = step === "offer" && this.firstEdition ? [editionOperation(sale.asset, this.firstEdition)] : [];
    const operations = withVat(this.operation(step, sale.raw), this.options.vat);
    this.last = await this.session.send(...first, ...operations).catch((error) => {
      // Another program, or the transaction of a killed one, came first.
      if (hasCode(error, "STAGE_ORDER", "REFERENCE_USED", "EDITION_EXISTS")) return error.outcome;
      throw error;
    });
    return this.advance(await this.load(sale.asset), [...signed, step]);
  }

  private operation(step: string, way: RawSale): Operation {
    const terms = { seller: this.session.organisation, termMs: this.termMs };
    if (step !== "offer") return step === "grant" ? grantOperation(way, terms) : stageOperation(way, step);
    const { again, exchange, fee, purposes, updates, history, plan: name } = this.options;
    const { exchanges, last_listing: last } = way;
    check(
      again || (last?.status !== "DELISTED" && last?.status !== "LISTING_REVOKED"),
      "SALE_ENDED",
      `listing ${last?.id} was refused or withdrawn; pass \`again\` to list the file anew`,
    );
    check(exchange || exchanges.length === 1, "BAD_REQUEST", `pass one of these as \`exchange\`: ${exchanges}`);
    const plan = updates || name ? planTerms({ name, subscription: Boolean(updates), history }) : undefined;
    const price = this.price.toJSON();
    return offerOperation(way, { ...terms, price, exchange: exchange ?? exchanges[0], fee, purposes, plan });
  }
}
