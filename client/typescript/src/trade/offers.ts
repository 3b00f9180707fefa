// `client.offers`: prices that hold for one buyer. A private offer is a negotiation that its seller concluded alone.
import { randomBytes } from "@noble/hashes/utils";
import { toHex } from "../bytes.js";
import { check } from "../error.js";
import type * as api from "../generated/answers.js";
import type { EntryOf, RecordsOf } from "../http/answers.js";
import type { Money, Price } from "./money.js";
import { firstUse, readAll, type Session, subjectOf } from "./session.js";
import { type Duration, endMs, type Id, idOf, optionalTimeOf, segment } from "./values.js";

type Entry = EntryOf<api.NegotiationRecord>;

/** A price that a buyer can use for one order. */
export interface Offer {
  id: string;
  listing: string;
  buyer: string;
  seller: string;
  /** Absent if the licence is free. */
  price?: Money;
  /** The end of a private offer. A negotiated price has none. */
  until?: Date;
}

export interface OfferOptions {
  /** The buyer's id. */
  to: string;
  /** Less than the listing asks. */
  price: Price;
  /** Two weeks by default. */
  until?: Date | Duration;
  /** A repeated one returns the first offer. */
  reference?: string;
}

function isUsable({ record }: Entry): boolean {
  return record.state === "FINALIZED" && !record.used;
}

export class Offers {
  constructor(private readonly session: Session) {}

  /** Offers your listing to one buyer for less. The buyer's next order uses that price. */
  async create(listing: Id, { to, price, until = "14d", reference }: OfferOptions): Promise<Offer> {
    await this.session.requireEditions("private offers");
    const make_private_offer = {
      reference: reference ?? `offer-${toHex(randomBytes(12))}`,
      listing: idOf(listing),
      buyer: to,
      price: (await this.session.money(price)).toJSON(),
      valid_until_ms: endMs(until, await this.session.client.ledgerTime()),
    };
    const id = await this.session.send({ make_private_offer }).then(async (outcome) => {
      await this.session.getAfter(outcome, `/v1/market/listings/${segment(idOf(listing))}`);
      return subjectOf(outcome);
    }, firstUse);
    const offer = await this.get(id);
    check(
      offer.listing === idOf(listing) && offer.buyer === to,
      "REFERENCE_USED",
      `"${reference}" belongs to offer ${id}, which is for another listing or buyer`,
    );
    return offer;
  }

  /** Ends your offer, unless an order has used it. */
  async withdraw(offer: Id, { reason = "withdrawn by the seller" }: { reason?: string } = {}): Promise<void> {
    const { id, listing } = await this.get(offer);
    await this.session.send({ negotiate: { negotiation: id, listing, message: "TERMINATE", reason } });
  }

  /** The offers and negotiated prices that you have made or received, and that can still be used. */
  async list({ listing }: { listing?: Id } = {}): Promise<Offer[]> {
    const entries = await this.session.list("/v1/records", (page: RecordsOf<api.NegotiationRecord>) => page.records, {
      key: "negotiation/",
      limit: 200,
    });
    const usable = entries.filter((entry) => isUsable(entry) && (!listing || entry.record.listing === idOf(listing)));
    const [offers, now] = [await readAll(usable, (entry) => this.read(entry)), await this.session.client.ledgerTime()];
    return offers.filter(({ until }) => !until || now < until.getTime());
  }

  private async get(offer: Id): Promise<Offer> {
    const key = `negotiation/${idOf(offer)}`;
    const record = await this.session.record<api.NegotiationRecord>(key);
    check(record, "NOT_FOUND", `you have no offer ${idOf(offer)}; offers.list shows yours`);
    return this.read({ key, record });
  }

  private async read({ record, offer_until_ms }: Entry): Promise<Offer> {
    const { id, listing, consumer: buyer, provider: seller } = record;
    const untilMs = offer_until_ms ?? (await this.endOf(id));
    const price = await this.session.optionalMoney(record.price);
    return { id, listing, buyer, seller, price, until: optionalTimeOf(untilMs) };
  }

  private async endOf(id: string): Promise<string | undefined> {
    if (!(await this.session.hasEditions())) return undefined;
    return (await this.session.record<api.PrivateOfferRecord>(`private-offer/${id}`))?.valid_until_ms;
  }
}
