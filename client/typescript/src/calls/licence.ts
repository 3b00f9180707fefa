// From a listing of calls to an open meter. As in a purchase, the order's status says what is left to do.
import { randomBytes } from "node:crypto";
import { generateKey, keyAlgorithm, type Signer } from "../crypto/signer.js";
import { check } from "../error.js";
import { awaitedDelivery, stillRunning } from "../files/purchase.js";
import { PinnedRequests } from "../files/service.js";
import type * as api from "../generated/answers.js";
import { Balances } from "../trade/balances.js";
import { type CallOffer, costOf } from "../trade/call_offer.js";
import { runningLicences } from "../trade/holdings.js";
import { type Listing, Listings } from "../trade/listings.js";
import { Money, type Price } from "../trade/money.js";
import { checkPrice, isSamePlan, type Order, Orders, ownPurchase } from "../trade/orders.js";
import { settlingOperations } from "../trade/purchase_operations.js";
import { countedUses } from "../trade/renewals.js";
import { hasCode, type Session } from "../trade/session.js";
import { type Duration, durationMs } from "../trade/values.js";
import * as references from "../payment_references.js";
import type { Operation } from "../transaction.js";

export interface ApiOptions {
  /** The most that this spends on the licence and the calls together. What the licence leaves of it is the deposit. */
  limit?: Price;
  /** The most calls of this meter. By default, it takes all that are left of a package. */
  calls?: number;
  /** A day by default. */
  lasts?: Duration;
  /** Needed if the listing offers several. */
  purpose?: string;
  /** A new one buys another licence. */
  reference?: string;
}

export type OpenedMeter = { id: string; key: Signer; calls: number; seller: string; offer: CallOffer };

const CALLS_MAX = 1e12;

/** `price` is what the licence still costs. */
async function callsWithinLimit(session: Session, offer: CallOffer, price?: Money, most?: Price): Promise<number> {
  const limit = await session.optionalMoney(most);
  check(
    limit || !(price || offer.price),
    "CALL_LIMIT_NEEDED",
    'pass the most that you would spend, such as limit: "10.00:CNY"',
  );
  await checkPrice(session, price, limit);
  if (!limit || !offer.price) return CALLS_MAX;
  const left = limit.currency === offer.price.currency ? limit.minor - (price?.minor ?? 0n) : 0n;
  const calls = Number((left * BigInt(offer.perCalls)) / offer.price.minor);
  check(calls > 0, "PRICE_ABOVE_LIMIT", `your limit of ${limit} pays for no call`);
  return Math.min(calls, CALLS_MAX);
}

async function callsLeft(session: Session, grant: string): Promise<number | undefined> {
  const { uses_left } = await session.get<api.AccessAnswer>("/v1/access", { grant, calls: 1 });
  return uses_left === undefined ? undefined : Number(uses_left);
}

/** Packages add up, and the older one ends first. */
async function oldestWithCalls(session: Session, listing: Listing): Promise<Order | undefined> {
  for (const { grant, order, listing: sold = "" } of await runningLicences(session, listing.asset)) {
    if (order && (await isSamePlan(session, listing, sold)) && (await callsLeft(session, grant)) !== 0)
      return new Orders(session).get(order);
  }
  return undefined;
}

async function callsOfLicence(session: Session, listing: Listing, grant?: string): Promise<number> {
  const left = (grant ? await callsLeft(session, grant) : undefined) ?? countedUses(listing);
  const advice = "use meters.close, or buy more with `renew` or a new `reference`";
  check(left > 0, "USE_COUNT_EXCEEDED", `the licence's calls are spent, or an open meter holds them; ${advice}`);
  return left;
}

async function checkFunds(session: Session, costs: Money[]): Promise<void> {
  for (const currency of new Set(costs.map((cost) => cost.currency))) {
    const balance = await new Balances(session).get(currency);
    const minor = costs.reduce((sum, cost) => sum + (cost.currency === currency ? cost.minor : 0n), 0n);
    const needed = new Money(currency, minor, balance.places);
    check(
      minor <= balance.minor,
      "INSUFFICIENT_FUNDS",
      `this needs ${needed}, and you have ${balance}; lower the limit`,
    );
  }
}

/** The buyer's last steps of the order, which share a transaction with the meter. */
export async function stepsLeft(session: Session, placed: Order): Promise<Operation[]> {
  let order = await stillRunning(session, placed);
  const { id, seller, asset } = order;
  if (order.status === "FUNDED") {
    await new PinnedRequests(session, { seller, asset, content: "", order: id }).askForCalls();
    order = await awaitedDelivery(session, id);
  }
  // A network that is not strict takes any fingerprint.
  check(
    order.status !== "DELIVERED" || order.delivered === order.content,
    "WRONG_CONTENT",
    `the seller recorded another delivery than you ordered; call orders.complain("${id}") before the deadline`,
  );
  return settlingOperations(order, order.content);
}

/** `sanquan call` chooses the same, so each finds the other's licence. */
async function referenceOfCalls(session: Session, listing: Listing): Promise<string> {
  const own = await ownPurchase(session, listing);
  const isFirst = !own.order && !own.already_bought;
  // A licence from another listing of the asset has other routes and prices, or is for its file.
  return isFirst || (await isSamePlan(session, listing, own.listing))
    ? own.reference
    : references.callLicence(listing.id);
}

/** The order that we have with its listing, or otherwise the listing and the price of a new one. */
async function findLicence(
  session: Session,
  named: Listing,
  options: ApiOptions,
): Promise<{ listing: Listing; reference: string; held?: Order; price?: Money }> {
  const orders = new Orders(session);
  const reference = options.reference || (await referenceOfCalls(session, named));
  const held = (!options.reference && (await oldestWithCalls(session, named))) || (await orders.byReference(reference));
  if (!held) return { ...(await orders.quote(named)), reference };
  check(
    await isSamePlan(session, named, held.listing),
    "ALREADY_BOUGHT",
    `"${reference}" belongs to an order of another listing; pass a new \`reference\` to buy the calls of ${named.id}`,
  );
  return {
    listing: held.listing === named.id ? named : await new Listings(session).get(held.listing),
    reference,
    held,
  };
}

/** Pays only if the limit and the balance allow a call, and the seller serves the API. */
export async function openMeter(session: Session, named: Listing, options: ApiOptions): Promise<OpenedMeter> {
  const [{ client }, { seller, asset }, { purpose }] = [session, named, options];
  const noCalls = `${named.id} sells no calls; \`buy\` downloads its file`;
  check(named.calls, "CALLS_NOT_OFFERED", noCalls);
  const [lastsMs, most] = [durationMs(options.lasts ?? "1d"), options.calls ?? CALLS_MAX];
  check(Number.isInteger(most) && most > 0, "METER_TERMS", "a meter needs at least one call");
  const { listing, held, price, reference } = await findLicence(session, named, options);
  const { calls: offer } = listing;
  check(offer, "CALLS_NOT_OFFERED", noCalls);
  const calls = Math.min(
    most,
    await callsWithinLimit(session, offer, price, options.limit),
    await callsOfLicence(session, listing, held?.grant),
  );
  const deposit = costOf(offer, calls);
  await checkFunds(session, [price ?? [], deposit ?? []].flat());
  await new PinnedRequests(session, { seller, asset, content: "" }).probe();
  const order = held ?? (await new Orders(session).create(named, { reference, purpose, maxPrice: price }));
  const key = generateKey(keyAlgorithm(client.chain));
  const open_meter = {
    reference: references.meter(randomBytes(12).toString("hex")),
    order: order.id,
    calls: String(calls),
    deposit: deposit?.toJSON(),
    key: key.publicKey,
    until_ms: String((await client.ledgerTime()) + lastsMs),
    purpose,
  };
  const send = async (now: Order) => session.send(...(await stepsLeft(session, now)), { open_meter });
  // Another of the buyer's programs may have settled the order first.
  const outcome = await send(order).catch(async (error) => {
    if (!hasCode(error, "ORDER_STATUS")) throw error;
    return send(await new Orders(session).get(order));
  });
  const id = outcome.receipt?.results?.at(-1)?.subject;
  check(id, "BAD_ANSWER", `the receipt of transaction ${outcome.id} names no meter`);
  return { id, key, calls, seller, offer };
}
