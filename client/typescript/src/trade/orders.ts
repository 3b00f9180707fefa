// `client.orders`: each step of an order. In Node.js, `client.buy` takes all of the buyer's steps in one call.
import { check, type SanquanError } from "../error.js";
import type * as api from "../generated/answers.js";
import type * as decoded from "../generated/decoded.js";
import type { Outcome } from "../http/answers.js";
import { verifyTrade } from "../proof/trade.js";
import type { Operation } from "../transaction.js";
import { type OrderAccount, readAccount } from "./account.js";
import { type Complaint, type Deposit, readComplaint, readDeposit } from "./escrow.js";
import { optionalHolding } from "./holdings.js";
import { Listings } from "./listings.js";
import { Money, type Price } from "./money.js";
import { orderOperation } from "./purchase_operations.js";
import { checkPrice, checkQuote, loadQuote, ownPurchase, type Quote } from "./quotes.js";
import { firstUse, hasCode, type Plea, readAll, type Session, subjectOf } from "./session.js";
import * as references from "../payment_references.js";
import { type Duration, durationMs, type Id, idOf, optionalTimeOf, segment, timeOf } from "./values.js";

export type OrderStatus = Exclude<decoded.OrderStatus, "ORDER_STATUS_UNSPECIFIED">;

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
  /** The price of calls or of a subscription, from the settlement on. `orders.list` leaves it, `complaint` and `remedies` out. */
  deposit?: Deposit;
  /** While it is open. */
  complaint?: Complaint;
  /** What you can do now, such as "refer-complaint". */
  remedies: string[];
  /** The edition of a series that it delivers. `orders.list` leaves this and the following out. */
  edition?: number;
  /** The order whose licence it continues, and when that one ends. */
  renews?: string;
  begins?: Date;
  renewedBy?: string;
  /** What the seller has given back with `orders.refund`, and what it still can. */
  refunded?: Money;
  refundable?: Money;
  account?: OrderAccount;
  raw: Pick<api.OrderAnswer, "order"> & Partial<api.OrderAnswer>;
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

export interface RefundOptions {
  /** All that is left by default. */
  money?: Price;
  reason?: string;
  /** A repeated one pays nothing. Without one, an order gets each sum back only once. */
  reference?: string;
}

// Released programs may import these names from here.
export { checkPrice, ownPurchase };

/** An earlier call that named this listing may have been led to its successor. */
async function ownPurchaseOfPlan(session: Session, listing: Id): ReturnType<typeof ownPurchase> {
  const own = await ownPurchase(session, listing);
  const successor = own.already_bought && (await new Listings(session).get(listing)).successor;
  return successor ? ownPurchase(session, successor) : own;
}

/** A trial does not stand in the way of a paid plan, which continues it. */
async function referenceAfterTrial(session: Session, listing: Id, held: string): Promise<string | undefined> {
  const listings = new Listings(session);
  const wanted = await listings.get(listing);
  const holding = await optionalHolding(session, wanted.asset);
  // A repeat finds the paid licence behind the trial's.
  for (const { order, listing: sold } of holding?.licences.slice(-2) ?? []) {
    if (!order || !sold || !held || wanted.plan?.trial || !(await listings.get(sold)).plan?.trial) continue;
    const { reference, placed } = await renewalOf(session, order);
    if (placed ? [wanted.id, wanted.successor].includes(placed.listing) : order === holding?.renews) return reference;
  }
  return undefined;
}

/** The command line asks the same, so each finds the other's order. */
export async function defaultReference(session: Session, listing: Id): Promise<string> {
  const { already_bought, reference, order, grant, ...earlier } = await ownPurchaseOfPlan(session, listing);
  if (!already_bought) return reference;
  const afterTrial = await referenceAfterTrial(session, listing, order);
  const held = order ? `order ${order} (listing ${earlier.listing}, reference "${reference}")` : `licence ${grant}`;
  check(afterTrial, "ALREADY_BOUGHT", `you have ${held} for this asset; pass a new \`reference\` to buy again`);
  return afterTrial;
}

/** The reference under which every program renews an order, and the renewal that has it. Cancelled ones are passed over. */
export async function renewalOf(session: Session, order: string): Promise<{ reference: string; placed?: Order }> {
  for (let attempt = 1; ; attempt++) {
    const reference = references.renewal(order, attempt);
    const placed = await new Orders(session).byReference(reference);
    if (placed?.status !== "REFUNDED") return { reference, placed };
  }
}

/** Orders what a checked quote says, and returns the order's id. A repeated reference returns the first order's. */
export async function placeOrder(
  session: Session,
  { listing, price, negotiation, renews }: Quote,
  options: OrderOptions & { reference: string; mustRenew?: boolean },
): Promise<string> {
  check(
    !listing.sealedOnly,
    "SEALING_REQUIRED",
    `the seller delivers only sealed, and this package cannot open a copy; run \`sanquan buy ${listing.id} -o FILE\``,
  );
  const terms = {
    reference: options.reference,
    purpose: options.purpose || onlyPurpose(listing.purposes),
    nowMs: await session.client.ledgerTime(),
    deliverWithinMs: durationMs(options.deliverWithin ?? "1h"),
    agreed: negotiation ? { negotiation, price: price?.toJSON() } : undefined,
  };
  const renewal = orderOperation(listing.raw, { ...terms, renews });
  // A listing with other rights gives a licence of its own.
  const standsAlone = renews && !options.mustRenew && hasCode(await session.wouldRefuse(renewal), "NOT_RENEWABLE");
  return session.send(standsAlone ? orderOperation(listing.raw, terms) : renewal).then(subjectOf, firstUse);
}

/** Whether both listings are the same, or have the same latest successor. */
export async function isSamePlan(session: Session, one: Id, other: string): Promise<boolean> {
  const latest = async (listing: Id) => (await new Listings(session).get(listing)).successor ?? idOf(listing);
  return idOf(one) === other || (other !== "" && (await latest(one)) === (await latest(other)));
}

export function onlyPurpose(purposes: string[]): string {
  check(purposes.length <= 1, "PURPOSE_NOT_OFFERED", `pass one of these as \`purpose\`: ${JSON.stringify(purposes)}`);
  return purposes[0] ?? "";
}

export class Orders {
  constructor(private readonly session: Session) {}

  /** What `create` would order for you now, and at which price. */
  quote(listing: Id): Promise<Quote> {
    return loadQuote(this.session, listing);
  }

  /**
   * Orders a licence and moves its price into escrow, at any price that was agreed with you. An old listing leads to its
   * successor, which needs `maxPrice` if it asks more. To buy an asset again, pass a new `reference`: that renews your licence.
   */
  async create(listing: Id, options: OrderOptions = {}): Promise<Order> {
    const reference = options.reference || (await defaultReference(this.session, listing));
    const order = (await this.byReference(reference)) ?? (await this.place(listing, reference, options));
    check(
      !options.reference || (await isSamePlan(this.session, listing, order.listing)),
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
    const found = await this.session.list("/v1/market/orders", (page: api.OrderPage) => page.orders, query, limit);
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

  /** Gives back all or a part of a settled order's price from your own balance. The licence runs on. */
  async refund(order: Id, { money, reason, reference }: RefundOptions = {}): Promise<Order> {
    await this.session.requireEditions("refunds");
    const before = await this.get(order);
    const { id, status, refunded, refundable } = before;
    check(status === "SETTLED", "ORDER_STATUS", `order ${id} is not settled; orders.cancel refunds an undelivered one`);
    if (money === undefined && refunded && !refundable?.minor) return before;
    const sum = (await this.session.optionalMoney(money)) ?? refundable;
    check(sum?.minor, "BAD_AMOUNT", `a refund must be above zero, and order ${id} has ${refundable ?? "nothing"} left`);
    const part = money === undefined ? undefined : sum.toJSON();
    const usual = part ? references.refund(id, part.amount, part.currency) : [references.refundOfRest(id)];
    const [chosen, ...earlier] = reference === undefined ? usual : [reference];
    for (const spelling of earlier) if ((await this.session.referenced("refund", spelling)) === id) return this.get(id);
    const refund_order = { reference: chosen, order: id, money: sum.toJSON(), reason };
    const outcome = await this.session.send({ refund_order }).catch((error) => {
      if (firstUse(error) !== id) throw error;
      return (error as SanquanError).outcome;
    });
    return this.load(id, outcome);
  }

  /** The open and disputed deposits that you may see, or only the `ripe` ones. */
  async deposits({ ripe, asset, limit }: { ripe?: boolean; asset?: string; limit?: number } = {}): Promise<Deposit[]> {
    const found = await this.session.list(
      "/v1/deposits",
      (page: api.DepositPage) => page.deposits,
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

  private async place(listing: Id, reference: string, options: OrderOptions): Promise<Order> {
    const quote = await this.quote(listing);
    await checkQuote(this.session, quote, options.maxPrice);
    return this.load(await placeOrder(this.session, quote, { ...options, reference }));
  }

  private async step(order: Id, operation: Operation): Promise<Order> {
    return this.load(idOf(order), await this.session.send(operation));
  }

  private async load(id: string, after?: Outcome): Promise<Order> {
    const raw = await this.session.getAfter<api.OrderAnswer>(after, `/v1/market/orders/${segment(id)}`);
    check(raw.order.id === id, "BAD_ANSWER", "the node showed another order");
    return this.read(raw);
  }

  private async read(raw: Order["raw"]): Promise<Order> {
    const { order, deposit, holding, remedies = [] } = raw;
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
      account: await readAccount(this.session, raw.account),
      complaint: readComplaint(raw),
      remedies: remedies.map(({ kind }) => kind),
      edition: holding?.edition || undefined,
      renews: holding?.renews || undefined,
      begins: optionalTimeOf(holding?.begins_ms),
      renewedBy: holding?.renewed_by || undefined,
      refunded: await this.session.optionalMoney(raw.refund?.refunded),
      refundable: await this.session.optionalMoney(raw.refundable?.currency ? raw.refundable : undefined),
      raw,
    };
  }
}
