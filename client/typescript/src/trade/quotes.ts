// What a new order of a listing would be for this buyer: which listing, at which price, and which licence it continues.
import { check } from "../error.js";
import type * as api from "../generated/answers.js";
import { optionalHolding } from "./holdings.js";
import { type Listing, Listings } from "./listings.js";
import type { Money, Price } from "./money.js";
import { Offers } from "./offers.js";
import { orderPrice } from "./purchase_operations.js";
import { hasCode, type Session } from "./session.js";
import { type Id, idOf, segment } from "./values.js";

export interface Quote {
  /** The listing that you named, or the one that has taken its place. */
  listing: Listing;
  /** The listing that you named, if it has a successor. */
  replaced?: Listing;
  /** The listed price, or the one that was agreed with you. */
  price?: Money;
  /** What the order moves into escrow: that price and the first fee. */
  orderPrice?: Money;
  /** The private offer or the negotiation that gives the price. */
  negotiation?: string;
  /** Your order whose licence the new one would continue. */
  renews?: string;
}

type Agreed = Pick<api.AgreedPrice, "negotiation"> & Partial<api.AgreedPrice>;

/** What the node finds among our orders and licences for the listing's asset. */
export function ownPurchase(session: Session, listing: Id): Promise<api.OwnPurchase> {
  return session.get<api.OwnPurchase>(`/v1/market/listings/${segment(idOf(listing))}/purchase`);
}

export function isWithin(price: Money | undefined, limit: Money | undefined): boolean {
  return !price?.minor || (price.currency === limit?.currency && price.minor <= limit.minor);
}

export async function checkPrice(session: Session, price?: Money, maxPrice?: Price): Promise<void> {
  const limit = await session.optionalMoney(maxPrice);
  check(!limit || isWithin(price, limit), "PRICE_ABOVE_LIMIT", `the price is ${price}, and your limit is ${limit}`);
}

/** Before private offers, only a buyer could begin a negotiation, and each one left a reference. */
async function mayHaveAgreed(session: Session): Promise<boolean> {
  const key = `reference/${session.organisation}/negotiation/`;
  return (
    (await session.hasEditions()) ||
    (await session.list("/v1/records", (page: api.RecordPage) => page.records, { key }, 1)).length > 0
  );
}

async function agreedPrice(session: Session, listing: Listing): Promise<Agreed | undefined> {
  if (!listing.price || !(await mayHaveAgreed(session))) return undefined;
  // A buyer with very many orders gets no answer there.
  const { agreed } = await ownPurchase(session, listing).catch((error) => {
    if (!hasCode(error, "MISSING_FIELD")) throw error;
    return { agreed: undefined };
  });
  if (agreed !== undefined) return agreed ?? undefined;
  const own = (await new Offers(session).list({ listing })).filter(({ buyer }) => buyer === session.organisation);
  const best = own.sort((a, b) => Number((a.price?.minor ?? 0n) - (b.price?.minor ?? 0n))).at(0);
  return best && { negotiation: best.id, price: best.price?.toJSON() };
}

export async function loadQuote(session: Session, named: Id): Promise<Quote> {
  const listings = new Listings(session);
  const first = await listings.get(named);
  const listing = first.successor ? await listings.get(first.successor) : first;
  const agreed = await agreedPrice(session, listing);
  const price = agreed ? agreed.price : listing.raw.terms.price;
  const holding = await optionalHolding(session, listing.asset);
  return {
    listing,
    replaced: first.successor ? first : undefined,
    price: await session.optionalMoney(price),
    orderPrice: await session.optionalMoney(orderPrice(price, listing.raw.about?.first_fee)),
    negotiation: agreed?.negotiation,
    renews: holding?.running ? holding.renews : undefined,
  };
}

/** Without a limit, terms that the buyer has not seen must be no worse than those that it knows. */
export function checkNoDearer({ listing, orderPrice: price }: Quote, known: { price?: Money; termMs: number }): void {
  check(
    isWithin(price, known.price) && listing.termMs >= known.termMs,
    "PRICE_ABOVE_LIMIT",
    `${listing.id} asks ${price ?? "nothing"} for ${listing.termMs / 86_400_000} days, where you knew ` +
      `${known.price ?? "a free licence"} for ${known.termMs / 86_400_000}; pass \`maxPrice\` to agree`,
  );
}

/** Throws what the buyer must know before any money moves. */
export async function checkQuote(session: Session, quote: Quote, maxPrice?: Price): Promise<void> {
  const { replaced } = quote;
  if (replaced && maxPrice === undefined) checkNoDearer(quote, { price: replaced.orderPrice, termMs: replaced.termMs });
  await checkPrice(session, quote.orderPrice, maxPrice);
}
