// The operations of a buyer. They read nothing, so the package and the console sign the same ones.
import type * as decoded from "../generated/decoded.js";
import type { Money, RecordUse } from "../generated/wire.js";
import type { Operation } from "../transaction.js";

const ACCEPTANCE_MS = 7 * 86_400_000;
const FIRST_FEE_RULES = 4;

/** Orders a listing at its own price. `nowMs` is the ledger's time. */
export function orderOperation(
  listing: { id: string; terms: { price?: Money }; acceptance_ms_max?: string },
  terms: { reference: string; purpose: string; nowMs: number; deliverWithinMs: number },
): Operation {
  const deliverBy = terms.nowMs + terms.deliverWithinMs;
  const acceptanceMs = Math.min(ACCEPTANCE_MS, Number(listing.acceptance_ms_max) || ACCEPTANCE_MS);
  return {
    place_order: {
      client_reference: terms.reference,
      listing: listing.id,
      price: listing.terms.price,
      purpose: terms.purpose,
      delivery_deadline_ms: String(deliverBy),
      acceptance_deadline_ms: String(deliverBy + acceptanceMs),
    },
  };
}

/** The steps that a delivered order still lacks. `received` is the fingerprint that the buyer has checked. */
export function settlingOperations({ id, status }: { id: string; status: string }, received?: string): Operation[] {
  return [
    ...(status === "DELIVERED" ? [{ accept_delivery: { order: id, received } }] : []),
    ...(status === "SETTLED" ? [] : [{ settle_order: { order: id } }]),
  ];
}

/** The least that one use costs under these constraints. */
export function feeOf(constraints: decoded.Constraint[]): decoded.Money | undefined {
  const limit = constraints.find(({ left_operand }) => left_operand === "payAmount");
  if (!limit) return undefined;
  return { currency: limit.unit, amount: String(BigInt(limit.right_operand[0]) + (limit.operator === "gt" ? 1n : 0n)) };
}

/** What the first download costs beside the price. A price of at least the fee per use includes that download. */
export function firstFee(
  { price, constraints }: Pick<decoded.CreateListing, "price" | "constraints">,
  rules: number,
): decoded.Money | undefined {
  const fee = rules >= FIRST_FEE_RULES ? feeOf(constraints) : undefined;
  return fee && BigInt(price?.currency === fee.currency ? price.amount : 0) < BigInt(fee.amount) ? fee : undefined;
}

/** Every program pays for an order's first download under this reference, so a repeated purchase never pays again. */
export function firstUseReference(order: string): string {
  return `first-${order}`;
}

/** One use of a licence, at the least price that it allows. The licence's only purpose is the default. */
export function useOperation(
  grant: string,
  { constraints }: Pick<decoded.GrantRecord, "constraints">,
  { purpose, reference }: { purpose?: string; reference: string },
): { record_use: RecordUse } {
  const paid = feeOf(constraints);
  const only = constraints.find(({ left_operand, operator }) => left_operand === "purpose" && operator === "eq");
  return {
    record_use: { grant, action: "USE", count: "1", purpose: purpose || only?.right_operand[0], paid, reference },
  };
}
