// What a listing offers by the call.
import type * as decoded from "../generated/decoded.js";
import { Money } from "./money.js";
import type { Session } from "./session.js";

export interface CallOffer {
  routes: decoded.CallRoute[];
  /** It buys `perCalls` calls, so one may cost less than a fen. A package has none: the listing's price pays for its calls. */
  price?: Money;
  perCalls: number;
  /** The most calls that may lack an answer at once. Whatever it is, `client.api` signs only for calls that you make. */
  window: number;
}

export async function readCallOffer(session: Session, raw: decoded.CallOffer): Promise<CallOffer> {
  const price = await session.optionalMoney(raw.price);
  return { routes: raw.routes, price, perCalls: raw.per_calls, window: raw.window };
}

/** The ledger rounds up once, on the sum. */
export function costOf({ price, perCalls }: CallOffer, calls: number): Money | undefined {
  const per = BigInt(perCalls);
  return price && new Money(price.currency, (BigInt(calls) * price.minor + per - 1n) / per, price.places);
}
