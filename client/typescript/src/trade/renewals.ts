// Which order continues a holding. In Node.js, `client.renew` places it and takes all its steps.
import { check } from "../error.js";
import type * as api from "../generated/answers.js";
import { Editions } from "./editions.js";
import { type Holding, Holdings } from "./holdings.js";
import { type Listing, Listings } from "./listings.js";
import { type Order, type OrderOptions, Orders, renewalOf } from "./orders.js";
import { checkNoDearer, checkQuote, loadQuote, type Quote } from "./quotes.js";
import type { Session } from "./session.js";

export interface RenewalOptions extends OrderOptions {
  /** The name of another plan than your last one. */
  plan?: string;
}

export interface Renewal {
  order: Order;
  holding: Holding;
}

export type NewRenewal = { placed?: undefined; quote: Quote; reference: string; purpose?: string };

// A program that was killed is normally run again within this time.
const REPEAT_MS = 3_600_000;

/** Whether the holding's latest order is a renewal that the buyer has had no use of yet. */
async function isUnusedRenewal(session: Session, holding: Holding, latest: Order): Promise<boolean> {
  const sold = holding.licences.filter(({ order }) => order);
  const [before, last] = [sold.at(-2)?.order, sold.at(-1)];
  if (!holding.running || !before || (await renewalOf(session, before)).placed?.id !== latest.id) return false;
  if (last?.usesLeft !== undefined)
    return last.usesLeft === countedUses(await new Listings(session).get(latest.listing));
  const now = await session.client.ledgerTime();
  const isFresh = now - (latest.settled?.getTime() ?? 0) < REPEAT_MS;
  return isFresh || now < (latest.begins?.getTime() ?? 0);
}

/** How many calls or uses a licence of the listing has; Infinity if it counts none. */
export function countedUses(listing: Listing): number {
  const counts = listing.raw.terms.constraints
    .filter(({ left_operand, operator }) => left_operand === "count" && ["lt", "lteq", "eq"].includes(operator))
    .map(({ operator, right_operand }) => Number(right_operand[0]) - Number(operator === "lt"));
  return Math.min(...counts);
}

async function choosePlan(session: Session, holding: Holding, last: Order, name?: string): Promise<Listing> {
  const listings = new Listings(session);
  const same = await listings.get(holding.listing ?? last.listing);
  const fits = ({ plan, seller, calls }: Listing) => !plan?.trial && seller === same.seller && !calls === !same.calls;
  if (same.status === "LISTED" && fits(same) && (name === undefined || name === same.plan?.name)) return same;
  const plans = (await listings.plans(holding.asset)).filter(fits);
  const named = plans.filter(({ plan }) => plan?.name === (name ?? same.plan?.name));
  const found = named.length > 0 || name !== undefined ? named : plans;
  const names = JSON.stringify(plans.map(({ plan, id }) => plan?.name || id));
  const advice = plans.length > 0 ? `pass one of these as \`plan\`: ${names}` : "its seller has nothing on sale now";
  const chosen = found.length === 1 ? found[0] : plans.find(({ id }) => id === name);
  check(chosen, "NO_PLAN_ON_SALE", `no plan of ${holding.asset} fits; ${advice}`);
  return chosen;
}

/** Nobody watches a follower, so only the buyer may decide to pay again after something has gone wrong. */
async function checkRenewableUnasked(
  session: Session,
  { raw }: Holding,
  { id, asset, grant, deposit }: Order,
): Promise<void> {
  const advice = "so it is not renewed automatically; `renew` still does that";
  check(deposit?.status !== "DISPUTED", "ORDER_DISPUTED", `order ${id} is disputed, ${advice}`);
  const { code } = await session.get<api.AccessAnswer>("/v1/access", { grant });
  check(code !== "GRANT_REVOKED", "GRANT_REVOKED", `licence ${grant} is revoked, ${advice}`);
  const stop = raw.renewal_stop ?? "";
  check(!stop, stop, `series ${asset} no longer comes as it was ordered, ${advice}`);
  if (raw.renews_while_overdue) return;
  const { overdue, due } = await new Editions(session).series(asset);
  check(!overdue, "SERIES_OVERDUE", `series ${asset} has been overdue since ${due?.toISOString()}, ${advice}`);
}

/**
 * Either the order that an earlier call has placed, or what to order now.
 * `due` is the order whose licence the caller has found to end soon. It is renewed once, however fresh it is.
 */
export async function nextRenewal(
  session: Session,
  asset: string,
  options: RenewalOptions,
  due?: string,
): Promise<{ placed: Order } | NewRenewal> {
  const [orders, holding] = [new Orders(session), await new Holdings(session).get(asset)];
  const renews = due ?? holding?.renews;
  check(holding && renews, "NOTHING_TO_RENEW", `you have bought no licence for ${asset}; listings.plans finds one`);
  const last = await orders.get(renews);
  const { reference, placed } = options.reference
    ? { reference: options.reference, placed: await orders.byReference(options.reference) }
    : await renewalOf(session, renews);
  check(!placed || placed.asset === asset, "REFERENCE_USED", `"${reference}" belongs to an order of another asset`);
  if (placed) return { placed };
  if (due) await checkRenewableUnasked(session, holding, last);
  const known = await new Listings(session).get(last.listing);
  const isSameWish = [undefined, known.id, known.plan?.name].includes(options.plan);
  if (isSameWish && !options.reference && !due && (await isUnusedRenewal(session, holding, last)))
    return { placed: last };
  const quote = { ...(await loadQuote(session, await choosePlan(session, holding, last, options.plan))), renews };
  if (options.maxPrice === undefined && options.plan === undefined)
    checkNoDearer(quote, { price: last.price, termMs: known.termMs });
  await checkQuote(session, quote, options.maxPrice);
  const isOffered = quote.listing.purposes.length === 0 || quote.listing.purposes.includes(last.purpose);
  return { quote, reference, purpose: options.purpose ?? (isOffered ? last.purpose : undefined) };
}
