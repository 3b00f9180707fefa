// A whole purchase. The order's status says what is left to do, so any program can continue where another one stopped.
import { existsSync, readFileSync } from "node:fs";
import { attempt, check, WrongContent } from "../error.js";
import type { OrderRecord } from "../generated/decoded.js";
import { type Trade, verifyTrade } from "../proof/trade.js";
import { checkPrice, defaultReference, type Order, type OrderOptions } from "../trade/orders.js";
import type { Session } from "../trade/session.js";
import { type Id, segment } from "../trade/values.js";
import type { Operation } from "../transaction.js";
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
async function place(session: Session, destination: Destination, listing: Id, options: OrderOptions): Promise<Order> {
  const reference = options.reference || (await defaultReference(session, listing));
  if (!(await session.referenced("order", reference))) {
    const offer = await session.client.listings.get(listing);
    await checkPrice(session, offer.price, options.maxPrice);
    check(!offer.calls, "ACCESS_CALLS_ONLY", `${offer.id} sells calls and no file; use \`client.api\``);
    check(
      offer.download === "OK",
      offer.download,
      `${offer.id} gives no download; if its seller delivers in another way, use orders.create`,
    );
    await destination.holds(offer.content);
    await new Download(session, offer, destination).probe();
  }
  return session.client.orders.create(listing, options);
}

/** Refunds an order that is late, and throws for one that cannot go on. */
export async function stillRunning(session: Session, placed: Order): Promise<Order> {
  const isLate = placed.status === "FUNDED" && Date.now() > placed.deliveryDeadline.getTime();
  const order = isLate ? await session.client.orders.cancel(placed, { reason: "not delivered in time" }) : placed;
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
  return session.client.orders.get(id);
}

async function receive(session: Session, destination: Destination, placed: Order): Promise<Purchase> {
  const { id, status, seller, asset, content, grant } = await stillRunning(session, placed);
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

async function settle(session: Session, { order, content }: Purchase): Promise<Order> {
  const { client } = session;
  const operations: Operation[] = [{ settle_order: { order: order.id } }];
  if (order.status === "DELIVERED") operations.unshift({ accept_delivery: { order: order.id, received: content } });
  // An objection may delay the settlement, and the acceptance still stands.
  const transaction = await client.build(operations, { mode: "INDEPENDENT" });
  const outcome = await client.submit(await transaction.sign(...(client.identity?.signers ?? [])), { wait: "final" });
  await session.getAfter(outcome, `/v1/market/orders/${segment(order.id)}`);
  const settled = await client.orders.get(order);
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
  const purchase = await receive(session, destination, await place(session, destination, listing, options));
  if (options.inspect) return purchase;
  const order = purchase.order.status === "SETTLED" ? purchase.order : await settle(session, purchase);
  const [bytes, voucher] = [await session.client.orders.voucher(order), voucherFile(session, destination, order)];
  await replaceFile(voucher, bytes);
  return { ...purchase, order, voucher, trade: verifyTrade(bytes, session.client.chain.id).trade };
}
