// `client.orders`: each step of an order. In Node.js, `client.buy` takes all of the buyer's steps in one call.
import { check } from "../error.js";
import type * as decoded from "../generated/decoded.js";
import type { Outcome } from "../http/answers.js";
import { verifyTrade } from "../proof/trade.js";
import type { Operation } from "../transaction.js";
import {
  type Complaint,
  type Deposit,
  type RawComplaint,
  type RawDeposit,
  readComplaint,
  readDeposit,
} from "./escrow.js";
import { type Listing, Listings } from "./listings.js";
import { Money, type Price } from "./money.js";
import { orderOperation } from "./purchase_operations.js";
import { firstUse, type Plea, readAll, type Session, subjectOf } from "./session.js";
import { type Duration, durationMs, type Id, idOf, optionalTimeOf, segment, timeOf } from "./values.js";

export type OrderStatus = Exclude<decoded.OrderStatus, "ORDER_STATUS_UNSPECIFIED">;
type RawOrder = RawComplaint & {
  order: decoded.OrderRecord;
  ordered_content?: string;
  complaint_deadline_ms?: string;
  sealed?: decoded.SealedOrderRecord;
  deposit?: RawDeposit;
  remedies?: { kind: string }[];
  stamp?: { time_ms: string };
};

/** A purchase of a licence, or without a `listing` of the asset itself. The price waits in escrow until it is settled or refunded. */
export interface Order {
  id: string;
  status: OrderStatus;
  listing: string;
  asset: string;
  buyer: string;
  seller: string;
  price?: Money;
  /** The licence, from the settlement on. */
  grant?: string;
  purpose: string;
  placed: Date;
  deliveryDeadline: Date;
  acceptanceDeadline: Date;
  complaintDeadline?: Date;
  settled?: Date;
  /** The fingerprint that was ordered. `orders.list` leaves it and `complaintDeadline` out. */
  content?: string;
  delivered?: string;
  /** What each payee got, as far as you may see it. */
  paid: Record<string, Money>;
  /** The price of calls, from the settlement on. `orders.list` leaves it, `complaint` and `remedies` out. */
  deposit?: Deposit;
  /** While it is open. */
  complaint?: Complaint;
  /** What you can do now, such as "refer-complaint". */
  remedies: string[];
  raw: RawOrder;
}

export interface OrderOptions {
  /** A repeated one returns the first order and pays nothing. Without one, an asset is never bought twice. */
  reference?: string;
  /** Needed if the listing offers several. */
  purpose?: string;
  maxPrice?: Price;
  /** An hour by default. */
  deliverWithin?: Duration;
}

type OwnPurchase = { already_bought: boolean; reference: string; order: string; listing: string; grant: string };

/** What the node finds among our orders and licences for the listing's asset. */
export function ownPurchase(session: Session, listing: Id): Promise<OwnPurchase> {
  return session.get<OwnPurchase>(`/v1/market/listings/${segment(idOf(listing))}/purchase`);
}

/** The command line asks the same, so each finds the other's order. */
export async function defaultReference(session: Session, listing: Id): Promise<string> {
  const { already_bought, reference, order, grant, ...earlier } = await ownPurchase(session, listing);
  const held = order ? `order ${order} (listing ${earlier.listing}, reference "${reference}")` : `licence ${grant}`;
  check(!already_bought, "ALREADY_BOUGHT", `you have ${held} for this asset; pass a new \`reference\` to buy again`);
  return reference;
}

export async function checkPrice(session: Session, price?: Money, maxPrice?: Price): Promise<void> {
  const limit = await session.optionalMoney(maxPrice);
  check(
    !price || !limit || (price.currency === limit.currency && price.minor <= limit.minor),
    "PRICE_ABOVE_LIMIT",
    `the price is ${price}, and your limit is ${limit}`,
  );
}

export function onlyPurpose(purposes: string[]): string {
  check(purposes.length <= 1, "PURPOSE_NOT_OFFERED", `pass one of these as \`purpose\`: ${JSON.stringify(purposes)}`);
  return purposes[0] ?? "";
}

export class Orders {
  constructor(private readonly session: Session) {}

  /** Orders a licence and moves its price into escrow. To buy an asset again, pass a new `reference`. */
  async create(listing: Id, options: OrderOptions = {}): Promise<Order> {
    const reference = options.reference || (await defaultReference(this.session, listing));
    const order =
      (await this.byReference(reference)) ??
      (await this.place(await new Listings(this.session).get(listing), reference, options));
    check(
      order.listing === idOf(listing) || !options.reference,
      "REFERENCE_USED",
      `"${reference}" belongs to order ${order.id} of another listing`,
    );
    return order;
  }

  /** An order that you are a party to, as it is now. */
  get(order: Id): Promise<Order> {
    return this.load(idOf(order));
  }

  /** The order that you placed under this reference, if any. */
  async byReference(reference: string): Promise<Order | undefined> {
    const id = await this.session.referenced("order", reference);
    return id ? this.load(id) : undefined;
  }

  /** The orders that you may see, as buyer, seller, owner or office. */
  async list({ limit, ...query }: { status?: OrderStatus; asset?: string; limit?: number } = {}): Promise<Order[]> {
    const found = await this.session.list<decoded.OrderRecord>("/v1/market/orders", "orders", query, limit);
    return readAll(found, (order) => this.read({ order }));
  }

  /** States the fingerprint of what you handed over. `sanquan serve` does this for the files that it serves. */
  deliver(order: Id, { content }: { content: string }): Promise<Order> {
    return this.step(order, { deliver: { order: idOf(order), delivered: content } });
  }

  /** Confirms the fingerprint of what you received. This ends your right to complain. */
  accept(order: Id, { content }: { content: string }): Promise<Order> {
    return this.step(order, { accept_delivery: { order: idOf(order), received: content } });
  }

  /** Disputes a delivery or the rest of a deposit, which then stays in escrow. */
  complain(order: Id, plea: Plea): Promise<Order> {
    return this.step(order, { complain: { order: idOf(order), ...this.session.withEvidence(plea) } });
  }

  /** Takes your complaint back. A delivery then counts as accepted, and a deposit runs on. */
  withdrawComplaint(order: Id): Promise<Order> {
    return this.step(order, { withdraw_complaint: { order: idOf(order) } });
  }

  /** Takes an undecided complaint or appeal to the stand-ins. No deadline decides against you afterwards. */
  referComplaint(order: Id, { reason }: { reason: string }): Promise<Order> {
    return this.step(order, { refer_complaint: { order: idOf(order), reason } });
  }

  /** Appeals against the ruling on a complaint. The second ruling is final, and can be worse for you. */
  appeal(order: Id, plea: Plea): Promise<Order> {
    const { reason, evidence } = this.session.withEvidence(plea);
    const [subject, values] = [`order/${idOf(order)}`, [{ name: "reason", value: reason }]];
    return this.step(order, { make_statement: { form: "dispute-appeal", subject, values, evidence } });
  }

  /** Refunds an undelivered order. The seller may do so at any time, and the buyer after the delivery deadline. */
  cancel(order: Id, { reason }: { reason?: string } = {}): Promise<Order> {
    return this.step(order, { cancel_order: { order: idOf(order), reason } });
  }

  /** Pays the escrow out and gives the buyer its licence, or the asset. The price of calls becomes a deposit instead. */
  settle(order: Id): Promise<Order> {
    return this.step(order, { settle_order: { order: idOf(order) } });
  }

  /** The open and disputed deposits that you may see, or only the `ripe` ones. */
  async deposits({ ripe, asset, limit }: { ripe?: boolean; asset?: string; limit?: number } = {}): Promise<Deposit[]> {
    const found = await this.session.list<RawDeposit>(
      "/v1/deposits",
      "deposits",
      { ripe: ripe || undefined, asset },
      limit,
    );
    return readAll(found, (raw) => readDeposit(this.session, raw));
  }

  /** Carries out the result of a complaint about a deposit, or pays its rest out after the term. The rules say who gets what. */
  settleDeposit(order: Id): Promise<Order> {
    return this.step(order, { settle_deposit: { order: idOf(order) } });
  }

  /** The verified voucher of a settled order. Anybody can check it with `verifyTrade`. */
  async voucher(order: Id): Promise<Uint8Array> {
    const voucher = await this.session.file("/v1/proofs/trade", { id: idOf(order) });
    const { trade } = verifyTrade(voucher, this.session.client.chain.id);
    check(trade.id === idOf(order), "BAD_ANSWER", "the node proved something else");
    return voucher;
  }

  private async place(listing: Listing, reference: string, options: OrderOptions): Promise<Order> {
    await checkPrice(this.session, listing.orderPrice, options.maxPrice);
    check(
      !listing.sealedOnly,
      "SEALING_REQUIRED",
      `the seller delivers only sealed, and this package cannot open a copy; run \`sanquan buy ${listing.id} -o FILE\``,
    );
    const operation = orderOperation(listing.raw, {
      reference,
      purpose: options.purpose || onlyPurpose(listing.purposes),
      nowMs: await this.session.client.ledgerTime(),
      deliverWithinMs: durationMs(options.deliverWithin ?? "1h"),
    });
    return this.load(await this.session.send(operation).then(subjectOf, firstUse));
  }

  private async step(order: Id, operation: Operation): Promise<Order> {
    return this.load(idOf(order), await this.session.send(operation));
  }

  private async load(id: string, after?: Outcome): Promise<Order> {
    const raw = await this.session.getAfter<RawOrder>(after, `/v1/market/orders/${segment(id)}`);
    check(raw.order.id === id, "BAD_ANSWER", "the node showed another order");
    return this.read(raw);
  }

  private async read(raw: RawOrder): Promise<Order> {
    const { order, deposit, remedies = [] } = raw;
    const price = await this.session.optionalMoney(order.price);
    const paid: Record<string, Money> = {};
    for (const { organisation, amount } of (deposit ?? order).paid) {
      const minor = (paid[organisation]?.minor ?? 0n) + BigInt(amount);
      if (price) paid[organisation] = new Money(price.currency, minor, price.places);
    }
    return {
      id: order.id,
      status: order.status as OrderStatus,
      listing: order.listing,
      asset: order.asset,
      buyer: order.buyer,
      seller: order.seller,
      price,
      grant: order.usage_grant || undefined,
      purpose: order.purpose,
      placed: timeOf(order.placed_ms),
      deliveryDeadline: timeOf(order.delivery_deadline_ms),
      acceptanceDeadline: timeOf(order.acceptance_deadline_ms),
      complaintDeadline: optionalTimeOf(raw.complaint_deadline_ms),
      settled: optionalTimeOf(order.settled_ms),
      content: raw.ordered_content || undefined,
      delivered: order.delivered || undefined,
      paid,
      deposit: deposit && (await readDeposit(this.session, deposit)),
      complaint: readComplaint(raw),
      remedies: remedies.map(({ kind }) => kind),
      raw,
    };
  }
}
