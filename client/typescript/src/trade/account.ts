// An order's account: what is owed, what could be obtained, what is earned and what was returned.
import type * as api from "../generated/answers.js";
import { Money } from "./money.js";
import type { Session } from "./session.js";
import { optionalTimeOf } from "./values.js";

/** `paidOut`, `returned` and `held` sum to the `price`. */
export interface OrderAccount {
  price: Money;
  /** The price of what the buyer could obtain so far. */
  earned: Money;
  paidOut: Money;
  returned: Money;
  held: Money;
  /** What goes back at a subscription's end, unless the missed periods still come. */
  returning: Money;
  /** A subscription runs between these two. */
  start?: Date;
  until?: Date;
  /** The last period must be published by then. */
  recordBy?: Date;
  /** The buyer can download and complain until then, even if the licence has expired. */
  downloadsUntil?: Date;
  /** An irregular series has no periods. */
  periodsOwed?: number;
  periodsObtained?: number;
  periodsMissed?: number;
}

/** Undefined for a free order, and from an older node. */
export async function readAccount(session: Session, raw?: api.OrderAccount): Promise<OrderAccount | undefined> {
  if (!raw?.price.currency) return undefined;
  const price = await session.money(raw.price);
  const part = (sum: api.Money) => new Money(price.currency, BigInt(sum.amount || 0), price.places);
  return {
    price,
    earned: part(raw.earned),
    paidOut: part(raw.paid_out),
    returned: part(raw.returned),
    held: part(raw.held),
    returning: part(raw.returning),
    start: optionalTimeOf(raw.from_ms),
    until: optionalTimeOf(raw.until_ms),
    recordBy: optionalTimeOf(raw.record_by_ms),
    downloadsUntil: optionalTimeOf(raw.downloads_until_ms),
    periodsOwed: raw.periods_owed,
    periodsObtained: raw.periods_obtained,
    periodsMissed: raw.periods_missed,
  };
}
