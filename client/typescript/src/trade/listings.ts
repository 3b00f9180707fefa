// `client.listings`: what is for sale.
import { randomBytes } from "@noble/hashes/utils";
import { toHex } from "../bytes.js";
import { check } from "../error.js";
import type * as api from "../generated/answers.js";
import type { Action, Constraint, CreateListing, ListingChange, SplitPart } from "../generated/wire.js";
import type { Outcome } from "../http/answers.js";
import { type CallOffer, readCallOffer } from "./call_offer.js";
import { type Inspections, readInspections } from "./inspections.js";
import type { Money, Price } from "./money.js";
import { type Plan, planOperation, type PlanOptions, planTerms, readPlan } from "./plans.js";
import { orderPrice } from "./purchase_operations.js";
import { readSeries, type Series } from "./series.js";
import { firstUse, readAll, type Session, subjectOf } from "./session.js";
import { askedFee, feeOf, readTariffs, TARIFF_QUERY, type Tariffs, withFee } from "./tariffs.js";
import { type Duration, durationMs, endMs, type Id, idOf, rank, segment, sortedActions, timeOf } from "./values.js";
import { readVat, type Vat, vatOperation, withVat } from "./vat.js";

/** An offer of licences. */
export interface Listing {
  id: string;
  title: string;
  description: string;
  asset: string;
  seller: string;
  sellerName: string;
  /** It can be ordered while this is LISTED. */
  status: string;
  price?: Money;
  /** Absent unless the seller has stated it. */
  vat?: Vat & { included: boolean };
  termMs: number;
  until: Date;
  actions: Action[];
  purposes: string[];
  exclusive: boolean;
  mediaType: string;
  /** The file's fingerprint. */
  content: string;
  /** OK, or the code that says why `buy` would get no file. */
  download: string;
  /** The routes and their price, if `client.api` calls it. */
  calls?: CallOffer;
  /** Only `sanquan buy` can order it. */
  sealedOnly: boolean;
  /** A fee per use, which an order pays for its first download. */
  firstFee?: Money;
  /** What an order moves into escrow: the price and the first fee. */
  orderPrice?: Money;
  plan?: Plan;
  /** The listing that has taken its place, to which orders are led. */
  successor?: string;
  series?: Series;
  /** Since when the seller's service says that it cannot deliver. `buy` refuses a series meanwhile. */
  undeliverable?: Date;
  /** Whether it is a trial, and you have had yours. */
  trialUsed: boolean;
  /** The asset's running licences that you have sold. Only `get` tells its seller. */
  customers?: number;
  /** What the file holds. `get` tells it, and `search` does not. */
  inspections?: Inspections;
  /** The exchange's share of each payment, in basis points. It is 0 for a visitor, who sees no split. */
  fee: number;
  raw: api.Listing;
}

/** A payee's part of each price. 10,000 basis points are the whole. */
export type Share = { part: SplitPart; organisation: string; basisPoints: number };

export interface ListingOptions {
  grant: Id;
  price: Price;
  vat?: Vat;
  term: Duration;
  exchange: string;
  /** In any order. By default, the exchange gets its tariff, and you get the rest as the owner. */
  split?: Share[];
  /** A year by default. */
  until?: Date | Duration;
  actions?: Action[];
  purposes?: string[];
  constraints?: Constraint[];
  exclusive?: boolean;
  /** Requires sealed delivery, to which each owner must consent with the statement `sealed-consent`. */
  sealedOnly?: boolean;
  plan?: PlanOptions;
  /** A repeated one returns the first listing. */
  reference?: string;
}

/** What is left out stays as in the listing that you name. */
export interface PlanChange extends PlanOptions {
  /** A new trial is free by default. */
  price?: Price;
  term?: Duration;
  /** The exchange's share, in basis points; its tariff by default. */
  fee?: number;
  until?: Date | Duration;
  /** A new one lists the same terms again, after a refusal or a withdrawal. */
  reference?: string;
}

export class Listings {
  constructor(private readonly session: Session) {}

  /** The listings that can be ordered now and whose description has all the words. `sector` is a code or a name. */
  async search(words = "", options: { sector?: string; limit?: number } = {}): Promise<Listing[]> {
    const sector = options.sector && (await this.session.sectorCode(options.sector));
    const query = { q: words || undefined, sector, open: true, details: true };
    const found = await this.session.list(
      "/v1/market/listings",
      (page: api.ListingPage) => page.listings,
      query,
      options.limit,
    );
    return readAll(found, (raw) => this.read(raw));
  }

  /** A product's listings that can be ordered now, the shortest term first. */
  async plans(asset: string): Promise<Listing[]> {
    const offers = await this.session.list("/v1/shop", (page: api.OfferPage) => page.offers, { asset });
    return (await readAll(offers, (offer) => this.get(offer))).sort((a, b) => a.termMs - b.termMs);
  }

  /** All listings of an asset that you may see, whatever their status. */
  async list(asset: string, { limit }: { limit?: number } = {}): Promise<Listing[]> {
    const found = await this.session.list(
      "/v1/market/listings",
      (page: api.ListingPage) => page.listings,
      { asset, details: true },
      limit,
    );
    return readAll(found, (raw) => this.read(raw));
  }

  /** What each exchange asks of new listings. */
  async tariffs(): Promise<Tariffs> {
    if (!(await this.session.hasEditions())) return {};
    return readTariffs(
      await this.session.list("/v1/statements", (page: api.StatementPage) => page.statements, TARIFF_QUERY),
    );
  }

  /** One listing, whatever its status. */
  get(listing: Id): Promise<Listing> {
    return this.load(idOf(listing));
  }

  /** Offers licences under your operating right. The exchange must approve the listing; `sell` does all the steps before it. */
  async create(asset: string, options: ListingOptions): Promise<Listing> {
    const { split = [{ part: "OWNER", organisation: this.session.organisation, basisPoints: 10_000 }] } = options;
    if (options.plan) await this.session.requireEditions("plans");
    if (options.vat) await this.session.requireEditions("VAT rates");
    const terms: CreateListing = {
      reference: options.reference ?? `listing-${toHex(randomBytes(12))}`,
      asset,
      grant: idOf(options.grant),
      mode: "TRADE_MODE" as const,
      price: (await this.session.money(options.price)).toJSON(),
      exchange: options.exchange,
      split: split
        .map(({ part, organisation, basisPoints }) => ({ part, organisation, basis_points: basisPoints }))
        .sort((a, b) => rank("SplitPart", a.part) - rank("SplitPart", b.part)),
      actions: sortedActions(options.actions ?? ["USE"]),
      constraints: options.constraints,
      purposes: options.purposes,
      exclusive: options.exclusive,
      sealed_only: options.sealedOnly,
      licence_term_ms: String(durationMs(options.term)),
      valid_until_ms: endMs(options.until ?? "365d", await this.session.client.ledgerTime()),
      plan: options.plan && planTerms(options.plan),
    };
    return this.submit(options.split ? terms : await this.charged(terms), options.vat);
  }

  /** Adds a plan beside one of your listings, with its other terms. The exchange must approve it. A repeat returns the first. */
  async addPlan(beside: Id, plan: PlanChange & { name: string; term: Duration }): Promise<Listing> {
    check(plan.price || plan.trial, "MISSING_FIELD", "pass a `price`; only a trial is free by default");
    return this.derive(await this.get(beside), { trial: false, ...plan }, false);
  }

  /**
   * Changes a listing's price or term by making its successor. The old one sells until the exchange has approved that.
   * Running licences keep their terms, and prices that were agreed on the old listing lapse. A repeat returns the first.
   */
  async reprice(listing: Id, change: PlanChange): Promise<Listing> {
    return this.derive(await this.get(listing), change, true);
  }

  /** Holds for later orders, and needs no approval. */
  async setVat(listing: Id, vat: Vat): Promise<Listing> {
    await this.session.requireEditions("VAT rates");
    return this.load(idOf(listing), await this.session.send(vatOperation(vat, idOf(listing))));
  }

  /** Takes no orders until you `resume`. */
  pause(listing: Id): Promise<Listing> {
    return this.change(idOf(listing), "PAUSE");
  }

  resume(listing: Id): Promise<Listing> {
    return this.change(idOf(listing), "UNPAUSE");
  }

  /** Ends your listing for good. */
  withdraw(listing: Id): Promise<Listing> {
    return this.change(idOf(listing), "DELIST");
  }

  private async derive(model: Listing, change: PlanChange, replaces: boolean): Promise<Listing> {
    await this.session.requireEditions("plans");
    const price = await this.session.optionalMoney(change.price ?? (replaces ? model.price : undefined));
    const termMs = change.term ? durationMs(change.term) : model.termMs;
    const untilMs = change.until && Number(endMs(change.until, await this.session.client.ledgerTime()));
    const wish = { ...change, price: price?.minor ? price.toJSON() : undefined, termMs, untilMs, replaces };
    return this.submit(await this.charged(planOperation(model.raw, wish).create_listing, change.fee), model.vat);
  }

  private async charged(terms: CreateListing, stated?: number): Promise<CreateListing> {
    const [seller, fee] = [this.session.organisation, stated ?? askedFee(await this.tariffs(), terms)];
    return { ...terms, split: withFee(terms.split ?? [], { seller, exchange: terms.exchange, fee }) };
  }

  private async submit(create_listing: CreateListing, vat?: Vat): Promise<Listing> {
    try {
      const outcome = await this.session.send(...withVat({ create_listing }, vat));
      return await this.load(subjectOf(outcome), outcome);
    } catch (error) {
      const first = await this.load(firstUse(error));
      if (first.asset !== create_listing.asset) throw error;
      return first;
    }
  }

  private async change(listing: string, change: ListingChange): Promise<Listing> {
    return this.load(listing, await this.session.send({ change_listing: { listing, change } }));
  }

  private async load(id: string, after?: Outcome): Promise<Listing> {
    const path = `/v1/market/listings/${segment(id)}`;
    const { listing, about } = await this.session.getAfter<api.ListingAnswer>(after, path);
    return this.read({ ...listing, about });
  }

  private async read(raw: api.Listing): Promise<Listing> {
    const { terms } = raw;
    const about: Partial<api.ListingAbout> = raw.about ?? {};
    const { download = "ACCESS_NO_CONTENT" } = about;
    return {
      id: raw.id,
      title: this.session.text(about.title),
      description: this.session.text(about.description),
      asset: terms.asset,
      seller: raw.seller,
      sellerName: this.session.text(about.seller_name),
      status: raw.effective_status ?? raw.status,
      price: await this.session.optionalMoney(terms.price),
      vat: readVat(about.vat),
      termMs: Number(terms.licence_term_ms),
      until: timeOf(terms.valid_until_ms),
      actions: terms.actions,
      purposes: terms.purposes,
      exclusive: terms.exclusive,
      mediaType: about.media_type ?? "",
      content: about.content ?? "",
      download: download === "OK" && !about.has_service ? "NO_SERVICE" : download,
      calls: raw.calls && (await readCallOffer(this.session, raw.calls)),
      sealedOnly: about.sealed_required ?? false,
      firstFee: await this.session.optionalMoney(about.first_fee),
      orderPrice: await this.session.optionalMoney(orderPrice(terms.price, about.first_fee)),
      plan: about.plan && readPlan(about.plan),
      successor: about.successor || undefined,
      series: about.series && readSeries(about.series),
      undeliverable: about.undeliverable && timeOf(about.undeliverable.since_ms),
      trialUsed: about.trial_used ?? false,
      customers: about.customers === undefined ? undefined : Number(about.customers),
      inspections:
        (about.inspections ?? about.inspections_v2) && readInspections(about.inspections ?? about.inspections_v2),
      fee: feeOf(terms.split),
      raw,
    };
  }
}
