// A whole purchase. The order's status says what is left to do, so a program can continue where another one stopped.
import { existsSync, readFileSync } from "node:fs";
import { attempt, check, SanquanError, WrongContent } from "../error.js";
import type * as api from "../generated/answers.js";
import { type Trade, verifyTrade } from "../proof/trade.js";
import { Editions } from "../trade/editions.js";
import { type Listing, Listings } from "../trade/listings.js";
import { defaultReference, type Order, type OrderOptions, Orders, placeOrder } from "../trade/orders.js";
import { settlingOperations } from "../trade/purchase_operations.js";
import { checkQuote } from "../trade/quotes.js";
import { hasCode, type Session } from "../trade/session.js";
import { type Id, idOf, segment } from "../trade/values.js";
import { type AcceptanceOptions, checkDelivery, warnOfTerms } from "./delivery_checks.js";
import { Destination, type DownloadOptions } from "./destination.js";
import { replaceFile } from "./disk.js";
import { EditionFolder, namesFolder } from "./edition_folder.js";
import type { NodeSession } from "./node_session.js";
import { Download, PinnedRequests } from "./service.js";
import { type HeldEdition, sync } from "./syncing.js";

export interface BuyOptions extends OrderOptions, DownloadOptions, AcceptanceOptions {
  /** Stops before accepting, which would end your right to complain. */
  inspect?: boolean;
}

export interface Purchase {
  order: Order;
  file: string;
  /** The file's fingerprint. */
  content: string;
  /** The voucher's file, and what it proves. After `inspect`, there is none yet. */
  voucher?: string;
  trade?: Trade;
  /** What a series' folder has received. */
  editions?: HeldEdition[];
}

/** A seller whose programs know neither plans nor editions goes on delivering the registered file of its live data. */
async function sellsEditions(session: Session, { asset, series, plan, calls }: Listing): Promise<boolean> {
  if (!series?.live || !series.newest || calls) return false;
  return Boolean(plan ?? (await new Editions(session).get(asset, series.editions)).size);
}

/** Throws unless the seller can deliver what a new order would get, and the destination can take it. */
export async function probeListing(session: Session, listing: Listing, destination?: Destination): Promise<void> {
  const { id, seller, asset, series, calls, download } = listing;
  if (calls) return new PinnedRequests(session, { seller, asset, content: "" }).probe();
  check(
    download === "OK",
    download,
    `${id} gives no download; if its seller delivers in another way, use orders.create`,
  );
  const edition = (await sellsEditions(session, listing)) ? series?.onSale : undefined;
  // The probe asks for one edition only, and the seller's own report covers the others.
  check(
    edition === undefined || !listing.undeliverable,
    "NOT_DELIVERABLE",
    `the seller's service lacks an edition of ${asset}; nothing was ordered, so try again later`,
  );
  check(edition !== 0, "NO_EDITION_ON_SALE", `no edition of ${asset} is on sale; wait for the next one`);
  const { content } = edition ? await new Editions(session).get(asset, edition) : listing;
  await destination?.holds(content);
  await new PinnedRequests(session, { seller, asset, content }).probe();
}

/** Pays only if the file can arrive. The reference is empty for an order that the caller named. */
async function place(
  session: NodeSession,
  listing: Id,
  options: OrderOptions,
  destination?: Destination,
): Promise<{ placed: Order; reference: string }> {
  const orders = new Orders(session);
  if (idOf(listing).startsWith("O-")) return { placed: await orders.get(listing), reference: "" };
  const reference = options.reference || (await defaultReference(session, listing));
  if (await session.referenced("order", reference)) return { placed: await orders.create(listing, options), reference };
  const quote = await orders.quote(listing);
  await checkQuote(session, quote, options.maxPrice);
  check(!quote.listing.calls, "ACCESS_CALLS_ONLY", `${quote.listing.id} sells calls and no file; use \`client.api\``);
  await probeListing(session, quote.listing, destination);
  warnOfTerms(session, quote.listing);
  const placed = await orders.get(await placeOrder(session, quote, { ...options, reference }));
  // Another of our programs may have used the reference meanwhile.
  return { placed: placed.listing === quote.listing.id ? placed : await orders.create(listing, options), reference };
}

/** Once the buyer has confirmed a sealed copy, the deadline for its key counts instead. */
async function refundedIfLate(session: Session, order: Order): Promise<Order> {
  const { sealed, stamp } = order.raw;
  const deadlineMs = sealed?.root ? Number(sealed.release_deadline_ms) : order.deliveryDeadline.getTime();
  if (order.status !== "FUNDED") return order;
  if (Math.max(await session.client.ledgerTime(), Number(stamp?.time_ms ?? 0)) <= deadlineMs) return order;
  const orders = new Orders(session);
  return orders.cancel(order, { reason: "not delivered in time" }).catch((error) => {
    // The ledger has the last word: our clock may be fast, or somebody else may have moved the order on.
    if (!hasCode(error, "ORDER_TOO_EARLY", "ORDER_STATUS")) throw error;
    return orders.get(order);
  });
}

/** Refunds an order that is late, and throws for one that cannot go on. */
export async function stillRunning(session: Session, placed: Order): Promise<Order> {
  const order = await refundedIfLate(session, placed);
  const { id, status } = order;
  check(status !== "REFUNDED", "ORDER_REFUNDED", `order ${id} was refunded; pass a new \`reference\` to buy again`);
  check(status !== "COMPLAINED", "ORDER_DISPUTED", `the complaint about order ${id} waits for its decision`);
  return order;
}

export async function awaitedDelivery(session: Session, id: string): Promise<Order> {
  await session.getWhen<api.OrderAnswer>(({ order }) => order.status !== "FUNDED", `/v1/market/orders/${segment(id)}`);
  return new Orders(session).get(id);
}

/** After a withdrawal of consent, a licence covers the cleaned content instead of the delivered one. */
async function cleanedContent(session: Session, { grant, delivered }: Order): Promise<string | undefined> {
  const content = grant && (await session.get<api.AccessAnswer>("/v1/access", { grant })).fingerprint;
  return content && content !== delivered ? content : undefined;
}

async function receive(session: Session, destination: Destination, placed: Order): Promise<Purchase> {
  const { id, status, seller, asset, grant } = await stillRunning(session, placed);
  const content = (await cleanedContent(session, placed)) ?? placed.content;
  check(content, "ACCESS_NO_CONTENT", `the asset of order ${id} has no registered file`);
  // The seller records the delivery when we ask for the file.
  if (!(await destination.holds(content)) || status === "FUNDED")
    await new Download(session, { seller, asset, content, ...(grant ? { grant } : { order: id }) }, destination).run();
  const order = await awaitedDelivery(session, id);
  // A network that is not strict takes any fingerprint.
  if (order.status === "DELIVERED" && order.delivered !== content)
    throw new WrongContent(content, order.delivered ?? "", destination.file, id);
  return { order, file: destination.file, content };
}

/**
 * This package can neither confirm a sealed copy nor prove it wrong. Once the key is out, an honest seller also serves
 * the plain file. If it does not, only the proof saves the price, because an undecided complaint pays the seller.
 */
async function receiveSealed(
  session: Session,
  destination: Destination,
  placed: Order,
  reference: string,
): Promise<Purchase> {
  const order = await refundedIfLate(session, placed);
  const { id, status, listing, buyer } = order;
  const what = reference ? [listing, "--reference", reference] : [id];
  const command = ["sanquan", "buy", ...what, "-o", destination.file, "--as", buyer];
  const advice = `order ${id} is sealed, and this package cannot open its copy; run \`${command.map(shellWord).join(" ")}\``;
  check(status !== "FUNDED" && status !== "COMPLAINED", "ORDER_SEALED", advice);
  return receive(session, destination, order).catch((cause) => {
    if (status !== "DELIVERED" || !(cause instanceof SanquanError)) throw cause;
    throw new SanquanError(
      "ORDER_SEALED",
      `the download ended with ${cause.code}; ${advice} now, because silence pays the seller`,
      { cause },
    );
  });
}

function shellWord(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'"'"'`)}'`;
}

async function settle(session: Session, { order, content }: Purchase): Promise<Order> {
  const { client } = session;
  // An objection may delay the settlement, and the acceptance still stands.
  const transaction = await client.build(settlingOperations(order, content), { mode: "INDEPENDENT" });
  const outcome = await client.submit(await transaction.sign(...(client.identity?.signers ?? [])), { wait: "final" });
  await session.getAfter(outcome, `/v1/market/orders/${segment(order.id)}`);
  const settled = await new Orders(session).get(order);
  // A refusal does not matter if somebody else settled first.
  if (settled.status !== "SETTLED") throw await session.refusal(outcome);
  return settled;
}

/** The voucher of another trade keeps its name. */
function voucherFile(session: Session, destination: Destination, order: Order): string {
  const file = destination.beside("voucher");
  const isOurs =
    !existsSync(file) || attempt(() => verifyTrade(readFileSync(file), session.client.chain.id).trade.id) === order.id;
  return isOurs ? file : destination.beside(`${order.id}.voucher`);
}

async function settled(session: Session, purchase: Purchase): Promise<Purchase> {
  return purchase.order.status === "SETTLED" ? purchase : { ...purchase, order: await settle(session, purchase) };
}

async function withVoucher(session: Session, purchase: Purchase, voucher: string): Promise<Purchase> {
  const bytes = await new Orders(session).voucher(purchase.order);
  await replaceFile(voucher, bytes);
  return { ...purchase, voucher, trade: verifyTrade(bytes, session.client.chain.id).trade };
}

/** Receives, accepts and settles an order. */
export async function takeDelivery(
  session: NodeSession,
  destination: Destination,
  placed: Order,
  options: AcceptanceOptions = {},
): Promise<Purchase> {
  const purchase = await receive(session, destination, placed);
  await checkDelivery(session, purchase, options);
  return settled(session, purchase);
}

/** Receives an order's edition into its folder. It is not noted there, so the next pass reports it among the new ones. */
export async function takeIntoFolder(
  session: NodeSession,
  folder: EditionFolder,
  placed: Order,
  options: Partial<BuyOptions>,
): Promise<Purchase> {
  const edition = await new Editions(session).get(placed.asset, placed.edition ?? 1);
  const to = folder.fileOf(edition);
  // A repeat must not bring back a file that was stopped or moved away since.
  const purchase =
    placed.status === "SETTLED"
      ? { order: placed, file: to, content: edition.content }
      : await Destination.use(session.client.chain, { ...options, to }, (one) => receive(session, one, placed));
  await checkDelivery(session, { ...purchase, folder: folder.path }, options);
  if (options.inspect) return purchase;
  return withVoucher(session, await settled(session, purchase), await folder.voucherFile(placed.id));
}

/** The series that a listing or an order sells, if any. */
async function seriesSold(session: Session, listing: Id): Promise<string | undefined> {
  if (idOf(listing).startsWith("O-")) {
    const { asset, edition } = await new Orders(session).get(listing);
    return edition ? asset : undefined;
  }
  const offer = await new Listings(session).get(listing);
  return (await sellsEditions(session, offer)) ? offer.asset : undefined;
}

export async function buy(session: NodeSession, listing: Id, options: BuyOptions): Promise<Purchase> {
  // A wrong SANQUAN_PROGRAM must show before anything is paid.
  session.program();
  const series = options.to && namesFolder(options.to) && (await seriesSold(session, listing));
  if (series) {
    const folder = await EditionFolder.open(options.to, series);
    const purchase = await takeIntoFolder(session, folder, (await place(session, listing, options)).placed, options);
    if (options.inspect) return purchase;
    // `maxPrice` bounds the order, and is no consent to a fee for each further edition.
    const { received } = await sync(session, folder, { ...options, maxPrice: undefined });
    const file = received.find(({ edition }) => edition.number === purchase.order.edition)?.file ?? purchase.file;
    return { ...purchase, file, editions: received };
  }
  return Destination.use(session.client.chain, options, async (destination) => {
    const { placed, reference } = await place(session, listing, options, destination);
    const purchase = placed.raw.sealed
      ? await receiveSealed(session, destination, placed, reference)
      : await receive(session, destination, placed);
    await checkDelivery(session, purchase, options);
    if (options.inspect) return purchase;
    return withVoucher(session, await settled(session, purchase), voucherFile(session, destination, placed));
  });
}
