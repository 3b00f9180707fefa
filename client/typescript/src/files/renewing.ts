// A renewal is an order like any other, so its buyer receives a delivery, accepts it and settles.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stepsLeft } from "../calls/licence.js";
import { check } from "../error.js";
import { Holdings } from "../trade/holdings.js";
import { Listings } from "../trade/listings.js";
import { type Order, Orders, placeOrder } from "../trade/orders.js";
import { type NewRenewal, nextRenewal, type Renewal, type RenewalOptions } from "../trade/renewals.js";
import { hasCode } from "../trade/session.js";
import { type AcceptanceOptions, warnOfTerms } from "./delivery_checks.js";
import { Destination, type DownloadOptions } from "./destination.js";
import { withFiles } from "./disk.js";
import { EditionFolder } from "./edition_folder.js";
import type { NodeSession } from "./node_session.js";
import { probeListing, takeDelivery, takeIntoFolder } from "./purchase.js";

/** `to` is a series' folder, which gets the voucher. Without it, the delivery is checked and then discarded. */
export interface RenewOptions extends RenewalOptions, AcceptanceOptions, Partial<DownloadOptions> {}

async function place(session: NodeSession, { quote, ...terms }: NewRenewal, options: RenewOptions): Promise<Order> {
  await probeListing(session, quote.listing);
  warnOfTerms(session, quote.listing);
  return new Orders(session).get(await placeOrder(session, quote, { ...options, ...terms, mustRenew: true }));
}

async function takeAndDiscard(session: NodeSession, order: Order, options: RenewOptions): Promise<Order> {
  const scratch = await withFiles(() => mkdtemp(join(tmpdir(), "sanquan-")));
  let isEvidence = false;
  try {
    const to = join(scratch, "delivery");
    const take = (destination: Destination) => takeDelivery(session, destination, order, options);
    return (await Destination.use(session.client.chain, { ...options, to }, take)).order;
  } catch (error) {
    isEvidence = hasCode(error, "WRONG_CONTENT", "NOT_AS_DESCRIBED");
    throw error;
  } finally {
    if (!isEvidence) await rm(scratch, { recursive: true, force: true });
  }
}

async function complete(
  session: NodeSession,
  order: Order,
  options: RenewOptions,
  folder?: EditionFolder,
): Promise<Order> {
  if (folder && order.edition) return (await takeIntoFolder(session, folder, order, options)).order;
  if (order.status === "SETTLED") return order;
  if (!(await new Listings(session).get(order.listing)).calls) return takeAndDiscard(session, order, options);
  const outcome = await session.send(...(await stepsLeft(session, order)));
  await session.getAfter(outcome, "/v1/holdings", { asset: order.asset });
  return new Orders(session).get(order);
}

/** `due` is the order whose licence a follower has found to end soon. */
export async function renew(
  session: NodeSession,
  asset: string,
  options: RenewOptions,
  due?: string,
): Promise<Renewal> {
  // A wrong SANQUAN_PROGRAM must show before anything is paid.
  session.program();
  const next = await nextRenewal(session, asset, options, due);
  const folder = options.to === undefined ? undefined : await EditionFolder.open(options.to, asset);
  const order = await complete(session, next.placed ?? (await place(session, next, options)), options, folder);
  const holding = await new Holdings(session).get(asset);
  check(holding, "BAD_ANSWER", `order ${order.id} is settled, but the node shows no licence`);
  return { order, holding };
}
