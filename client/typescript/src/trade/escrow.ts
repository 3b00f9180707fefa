// What an order says about money that still waits: its deposit, and an open complaint.
import type * as api from "../generated/answers.js";
import type * as decoded from "../generated/decoded.js";
import { Money } from "./money.js";
import type { Session } from "./session.js";
import { optionalTimeOf } from "./values.js";

/** The price of calls, which the seller's claims draw down, or of a subscription, which is released month by month. */
export interface Deposit {
  order: string;
  status: "OPEN" | "DISPUTED" | "PAID_OUT" | "RETURNED";
  drawn: Money;
  refunded: Money;
  /** The buyer can complain about it until `termEnds`. */
  rest: Money;
  termEnds?: Date;
  /** Whether `orders.settleDeposit` would pass now. */
  ripe: boolean;
  subscription: boolean;
  /** What `orders.settleDeposit` would release of a subscription now. */
  due: Money;
}

export interface Complaint {
  stage: "OPENED" | "PANEL" | "DECIDED" | "APPEALED" | "FINAL";
  referred: boolean;
  deadline?: Date;
  /** What happens at the deadline if nobody acts. */
  onSilence?: "BUYER_REFUNDED" | "SELLER_PAID" | "RULING_STANDS" | "DECISION_AWAITED";
  /** What a ruling refunds. 10,000 basis points are the whole. */
  refundBasisPoints?: number;
}

export async function readDeposit(session: Session, raw: api.Deposit): Promise<Deposit> {
  const { currency, places } = await session.money(raw.price);
  const part = (sum?: decoded.Money) => new Money(currency, BigInt(sum?.amount || 0), places);
  return {
    order: raw.order,
    status: raw.status.replace("DEPOSIT_", "") as Deposit["status"],
    drawn: part(raw.drawn),
    refunded: part(raw.refunded),
    rest: part(raw.rest),
    termEnds: optionalTimeOf(raw.term_ends_ms),
    ripe: raw.ripe ?? false,
    subscription: raw.subscription ?? false,
    due: part(raw.due),
  };
}

export function readComplaint({
  hearing,
  ruling,
  dispute_status = "OPENED",
}: Partial<api.OrderAnswer>): Complaint | undefined {
  if (!hearing) return undefined;
  return {
    stage: dispute_status as Complaint["stage"], // a closed dispute has no hearing
    referred: hearing.referred ?? false,
    deadline: optionalTimeOf(ruling ? ruling.appeal_ends_ms : hearing.decision_deadline_ms),
    onSilence: hearing.on_silence,
    refundBasisPoints: ruling?.refund_basis_points,
  };
}

// Released programs import these names from here.
export type { RawDeposit } from "../http/answers.js";
export type RawComplaint = Pick<api.OrderAnswer, "dispute_status" | "ruling" | "hearing">;
