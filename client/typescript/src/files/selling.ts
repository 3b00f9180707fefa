// Selling a file that one organisation owns alone. The `sanquan` program inspects it and signs the steps; without it, we sign them.
import { stat } from "node:fs/promises";
import { basename, extname, resolve } from "node:path";
import { check, SanquanError } from "../error.js";
import type * as api from "../generated/answers.js";
import type { RegisterAsset, Text } from "../generated/wire.js";
import type { Outcome } from "../http/answers.js";
import { type RawSale, readSale, type Sale } from "../trade/assets.js";
import { type EditionFile, editionOperation, editionPage, requireCalendars } from "../trade/editions.js";
import { type Listing, Listings } from "../trade/listings.js";
import type { Money } from "../trade/money.js";
import { planTerms } from "../trade/plans.js";
import { grantOperation, nextSaleStep, offerOperation, stageOperation } from "../trade/sale_operations.js";
import { periodOf } from "../trade/series.js";
import { hasCode, subjectOf, textsIn } from "../trade/session.js";
import { checkFee } from "../trade/tariffs.js";
import { durationMs, segment, sleep } from "../trade/values.js";
import { withVat } from "../trade/vat.js";
import type { Operation } from "../transaction.js";
import { fingerprint, withFiles } from "./disk.js";
import { checkNotEmpty, checkUnsigned, type Findings, readingFlags, tellFindings } from "./file_checks.js";
import { handToHost } from "./hosting.js";
import { keepEdition } from "./kept_editions.js";
import type { NodeSession } from "./node_session.js";
import type { Program } from "./program.js";
import { checkDate, dateInName } from "./publishing.js";
import { markedNote, usualRows } from "./repeated_nights.js";
import { listingFlags, registrationFlags, type SellOptions, vatText } from "./sell_options.js";
import { ServedFiles } from "./served_files.js";
import { loadService, Service } from "./service.js";

export type { SellOptions };

type SoldFile = { file: string; content: string; salt?: string; served?: ServedFiles };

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
    private readonly session: NodeSession,
    private readonly options: SellOptions,
    private readonly price: Money,
  ) {
    this.termMs = durationMs(options.term);
    check(price.minor > 0 && this.termMs > 0, "BAD_REQUEST", "the price and the term must be above zero");
    checkFee(options.fee);
    for (const name of ["history", "date", "rows", "promiseColumns"] as const)
      check(options.updates || !options[name], "BAD_REQUEST", `only a series has \`${name}\`; pass \`updates\` too`);
  }

  async sell(file: string, profileFolder?: string): Promise<Sale> {
    const { session, options } = this;
    const [waitMs, program] = [durationMs(options.wait ?? "0s"), session.program()];
    await this.checkWish(file);
    const served = profileFolder ? new ServedFiles(profileFolder, session.organisation) : undefined;
    let known = options.identifier ? undefined : await served?.find(file);
    if (known && options.again && hasEnded(await this.load(known.asset))) known = undefined;
    const sold = {
      file,
      served,
      salt: known?.salt,
      content: await fingerprint(file, known?.salt, session.client.chain),
    };
    const asset = known?.asset ?? (await this.findRegistered(await this.registration(sold)));
    let sale = program
      ? await this.run(program, sold, asset ? await this.loadSame(asset, sold) : undefined)
      : await this.begin(sold, asset);
    for (let deadline = Date.now() + waitMs, isStored = false; ; ) {
      if (sale.listing && !isStored) [sale, isStored] = [await this.store(sale, sold), true];
      sale = await this.withOwnListing(sale);
      this.checkNotBlocked(sale);
      if (sale.onSale || Date.now() >= deadline) return sale;
      await sleep(POLL_MS);
      sale = await this.load(sale.asset);
      if (nextSaleStep(sale.raw).step) sale = await (program ? this.run(program, sold, sale) : this.advance(sale));
    }
  }

  /** A mistake in the options must register nothing. */
  private async checkWish(file: string): Promise<void> {
    const { updates, plan, history, date, rows, vat, host, source } = this.options;
    planTerms({ history });
    markedNote("", rows);
    checkDate(date);
    check(!vat || Number.isInteger(vat.rate), "BAD_VAT", "write `vat` in basis points, such as { rate: 600 } for 6%");
    check(
      String(source) !== "PERSONAL_DATA",
      "BAD_REQUEST",
      "personal data needs a salt; run `sanquan sell --source personal`",
    );
    if (updates || plan) await this.session.requireEditions("series and plans");
    if (updates === "working-days") await requireCalendars(this.session, "promises of working days");
    if (vat) await this.session.requireEditions("VAT rates");
    await checkNotEmpty(file);
    if (host) await Service.findHost(this.session, host);
  }

  /** A repeated call continues its sale. Unlike the command line, it never replaces the listing, because nobody sees a preview. */
  private async loadSame(asset: string, { file, content }: SoldFile): Promise<Sale> {
    const [sale, { updates, rows }] = [await this.load(asset), this.options];
    check(!hasEnded(sale), "SALE_ENDED", `${asset} was refused or cancelled; pass \`again\` to start anew`);
    check(
      sale.raw.asset.content === content,
      "NOT_AS_REGISTERED",
      `${file} differs from the registered asset ${asset}; \`publish\` it as an edition, or sell it under a new \`identifier\``,
    );
    check(
      sale.raw.owners.join() === this.session.organisation,
      "BAD_REQUEST",
      `${asset} has other owners; continue with \`sanquan sell\``,
    );
    if (updates) {
      const { series } = await editionPage(this.session, asset, { limit: 1 });
      const advice = `run \`sanquan sell ${file} --asset ${asset} --updates ${updates}\``;
      check(series.live, "NOT_AS_REGISTERED", `${asset} is a one-off file; to make it a series, ${advice}`);
      check(
        !rows || !series.newest || rows === (await usualRows(this.session, asset)),
        "NOT_AS_REGISTERED",
        `${asset} began without \`rows: "${rows}"\`; pass that to each \`publish\` instead`,
      );
    }
    return this.withOwnListing(sale);
  }

  private async run(program: Program, { file, salt, content }: SoldFile, sale?: Sale): Promise<Sale> {
    const { session, options } = this;
    if (sale && nextSaleStep(sale.raw).step === "offer") this.checkMayList(sale.raw);
    // A nightly job may overwrite the file while the offices decide. Given only its path, the program uses the kept copy.
    const isOverwritten = sale && options.updates && (await fingerprint(file, salt, session.client.chain)) !== content;
    const flags = {
      ...(sale
        ? { asset: !isOverwritten && sale.asset, listing: sale.listing }
        : { ...registrationFlags(file, options), sector: await session.sectorCode(options.sector) }),
      ...(!sale?.listing && listingFlags(this.price, options)),
      ...readingFlags(options),
      "promise-columns": options.promiseColumns,
      yes: true,
    };
    const answer = await program
      .run<Findings & { asset: string; same_content_as?: string }>(["sell", resolve(file)], flags)
      .catch(async (error) => {
        // A rule's refusal comes with its facts, as when we sign ourselves.
        if (!error.cause?.facts) throw error;
        throw await session.refusal({ accepted: false, receipt: { results: [error.cause] } } as Outcome);
      });
    if (!sale) tellFindings(session, file, answer);
    this.warnOfOriginal(answer.same_content_as);
    return this.load(answer.asset);
  }

  private async begin(sold: SoldFile, registered?: string): Promise<Sale> {
    await checkUnsigned(this.session, { file: sold.file, asset: registered }, this.options);
    if (this.termMs < durationMs("1d"))
      this.session.warn('the term is less than a day; write months and years in days, such as "180d"');
    const asset = registered ?? (await this.register(await this.registration(sold)));
    const sale = await this.loadSame(asset, sold);
    if (this.options.updates) await this.prepareSeries(asset, sold);
    await sold.served?.add(asset, sold.file);
    return this.advance(sale);
  }

  /** A host can read what it keeps, so it gets only a file that the authorities have approved. */
  private async store(sale: Sale, { file, content, served }: SoldFile): Promise<Sale> {
    const [{ session }, { host }, { asset }] = [this, this.options, sale];
    if (host) {
      await handToHost(session, { seller: host, asset, content }, file, served);
      return this.load(asset);
    }
    const own = await loadService(session, session.organisation);
    if (own.host && !own.hosted_assets?.includes(asset))
      session.warn(
        `nobody can buy ${asset}, because your host does not have it; repeat \`sell\` with \`host: "${own.host}"\``,
      );
    return sale;
  }

  private async prepareSeries(asset: string, { file, content, salt, served }: SoldFile): Promise<void> {
    const { series } = await editionPage(this.session, asset, { limit: 1 });
    const copy = served && (await keepEdition(served.folder, this.session.client.chain, { asset, file, salt }));
    check(!copy || copy.content === content, "FILE_CHANGED", `${file} is still being written`);
    const { size } = copy ?? (await withFiles(() => stat(file)));
    const { date = dateInName(file), rows } = this.options;
    if (!series.newest) this.firstEdition = { content, size, name: basename(file), date, note: markedNote("", rows) };
  }

  private async registration({ file, content }: SoldFile): Promise<RegisterAsset> {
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
  private async findRegistered(register_asset: RegisterAsset): Promise<string | undefined> {
    const refusal = await this.session.wouldRefuse({ register_asset });
    if (refusal && !(refusal.code === "DUPLICATE_DATASET" && refusal.facts?.asset)) throw refusal;
    return refusal?.facts?.asset;
  }

  private warnOfOriginal(asset?: string): void {
    if (asset) this.session.warn(`the same data is registered already as ${asset}, and the offices will see that`);
  }

  private async register(register_asset: RegisterAsset): Promise<string> {
    try {
      this.last = await this.session.send({ register_asset });
      this.warnOfOriginal(textsIn(this.last.receipt?.results?.[0]?.facts).same_content_as);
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
    if (!named) return sale;
    if (isOurs(named)) return this.withListing(sale, named);
    const others = named.plan ? await listings.list(sale.asset) : [];
    const own = others.find((one) => one.seller === named.seller && STANDING.includes(one.status) && isOurs(one));
    const advice = "use listings.addPlan or listings.reprice, or withdraw it and pass `again`";
    check(own, "NOT_AS_REGISTERED", `listing ${named.id} has another plan, price or term, or another fee; ${advice}`);
    return { ...this.withListing(sale, own), onSale: own.status === "LISTED" };
  }

  private withListing(sale: Sale, { id, vat }: Listing): Sale {
    const asked = this.options.vat;
    if (asked && (!vat || vatText(vat) !== vatText(asked)))
      this.session.warn(`listing ${id} does not have the VAT that you passed; listings.setVat changes it`);
    return { ...sale, listing: id };
  }

  private checkNotBlocked({ asset, raw }: Sale): void {
    const { blocked } = nextSaleStep(raw);
    if (!blocked) return;
    const message = `${this.session.text(blocked.sentence)} See assets.steps("${asset}").`;
    throw new SanquanError(blocked.refusal?.code ?? "REFUSED_BY_LEDGER", message);
  }

  private checkMayList({ exchanges, last_listing: last }: RawSale): void {
    const { again, exchange } = this.options;
    check(
      again || (last?.status !== "DELISTED" && last?.status !== "LISTING_REVOKED"),
      "SALE_ENDED",
      `listing ${last?.id} was refused or withdrawn; pass \`again\` to list the file anew`,
    );
    check(exchange || exchanges.length === 1, "BAD_REQUEST", `pass one of these as \`exchange\`: ${exchanges}`);
  }

  /** Signs each of our steps at most once, whatever the node says. */
  private async advance(sale: Sale, signed: string[] = []): Promise<Sale> {
    const { step } = nextSaleStep(sale.raw, signed);
    if (!step) return sale;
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
    const { exchange, fee, purposes, updates, history, plan: name } = this.options;
    this.checkMayList(way);
    const plan = updates || name ? planTerms({ name, subscription: Boolean(updates), history }) : undefined;
    const price = this.price.toJSON();
    return offerOperation(way, { ...terms, price, exchange: exchange ?? way.exchanges[0], fee, purposes, plan });
  }
}
