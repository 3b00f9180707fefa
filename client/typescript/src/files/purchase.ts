// A whole purchase. The order's status says what is left to do, so a program can continue where another one stopped.
import { existsSync, readFileSync } from "node:fs";
import { attempt, check, SanquanError, WrongContent } from "../error.js";
import type { OrderRecord } from "../generated/decoded.js";
import { type Trade, verifyTrade } from "../proof/trade.js";
import { Listings } from "../trade/listings.js";
import { checkPrice, defaultReference, type Order, type OrderOptions, Orders } from "../trade/orders.js";
import { settlingOperations } from "../trade/purchase_operations.js";
import { hasCode, type Session } from "../trade/session.js";
import { type Id, idOf, segment } from "../trade/values.js";
import type { Destination, DownloadOptions } from "./destination.js";
import { replaceFile } from "./disk.js";
import { Download } from "./service.js";

export interface BuyOptions extends OrderOptions, DownloadOptions {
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
}

/** Pays only if the file can arrive. */
async function place(
  session: Session,
  destination: Destination,
  listing: Id,
  reference: string,
  options: OrderOptions,
): Promise<Order> {
  if (!(await session.referenced("order", reference))) {
    const offer = await new Listings(session).get(listing);
    await checkPrice(session, offer.orderPrice, options.maxPrice);
    check(!offer.calls, "ACCESS_CALLS_ONLY", `${offer.id} sells calls and no file; use \`client.api\``);
    check(
      offer.download === "OK",
      offer.download,
      `${offer.id} gives no download; if its seller delivers in another way, use orders.create`,
    );
    await destination.holds(offer.content);
    await new Download(session, offer, destination).probe();
  }
  return new Orders(session).create(listing, options);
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
  await session.getWhen<{ order: OrderRecord }>(
    ({ order }) => order.status !== "FUNDED",
    `/v1/market/orders/${segment(id)}`,
  );
  return new Orders(session).get(id);
}

/** After a withdrawal of consent, a licence covers the cleaned content instead of the delivered one. */
async function cleanedContent(session: Session, { grant, delivered }: Order): Promise<string | undefined> {
  const content = grant && (await session.get<{ fingerprint?: string }>("/v1/access", { grant })).fingerprint;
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

export async function buy(
  session: Session,
  destination: Destination,
  listing: Id,
  options: BuyOptions,
): Promise<Purchase> {
  const isOrder = idOf(listing).startsWith("O-");
  const reference = isOrder ? "" : options.reference || (await defaultReference(session, listing));
  const placed = isOrder
    ? await new Orders(session).get(listing)
    : await place(session, destination, listing, reference, options);
  const purchase = placed.raw.sealed
    ? await receiveSealed(session, destination, placed, reference)
    : await receive(session, destination, placed);
  if (options.inspect) return purchase;
  const order = purchase.order.status === "SETTLED" ? purchase.order : await settle(session, purchase);
  const [bytes, voucher] = [await new Orders(session).voucher(order), voucherFile(session, destination, order)];
  await replaceFile(voucher, bytes);
  return { ...purchase, order, voucher, trade: verifyTrade(bytes, session.client.chain.id).trade };
}
