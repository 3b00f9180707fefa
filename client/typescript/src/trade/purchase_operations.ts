// The operations of a buyer. They read nothing, so the package and the console sign the same ones.
import type * as api from "../generated/answers.js";
import type { Money, RecordUse } from "../generated/wire.js";
import type { Operation } from "../transaction.js";

const ACCEPTANCE_MS = 7 * 86_400_000;

/** What an order moves into escrow: the price, and a fee per use for its first download. */
export function orderPrice<Sum extends Money>(price?: Sum, firstFee?: Sum): Sum | undefined {
  if (!price || !firstFee || price.currency !== firstFee.currency) return price ?? firstFee;
  return { ...price, amount: String(BigInt(price.amount ?? 0) + BigInt(firstFee.amount ?? 0)) };
}

/** Orders a listing at its own price, or at the `agreed` one. `nowMs` is the ledger's time. */
export function orderOperation(
  listing: {
    id: string;
    terms: { price?: Money };
    about?: { first_fee?: Partial<api.ListingAbout["first_fee"]> };
  } & Pick<api.Listing, "acceptance_ms_max">,
  terms: {
    reference: string;
    purpose: string;
    nowMs: number;
    deliverWithinMs: number;
    agreed?: { negotiation: string; price?: Partial<api.AgreedPrice["price"]> };
    /** The order whose licence this one continues. */
    renews?: string;
  },
): Operation {
  const deliverBy = terms.nowMs + terms.deliverWithinMs;
  const acceptanceMs = Math.min(ACCEPTANCE_MS, Number(listing.acceptance_ms_max) || ACCEPTANCE_MS);
  return {
    place_order: {
      client_reference: terms.reference,
      listing: listing.id,
      price: orderPrice((terms.agreed ?? listing.terms).price, listing.about?.first_fee),
      purpose: terms.purpose,
      delivery_deadline_ms: String(deliverBy),
      acceptance_deadline_ms: String(deliverBy + acceptanceMs),
      ...(terms.agreed && { negotiation: terms.agreed.negotiation }),
      ...(terms.renews && { renews: terms.renews }),
    },
  };
}

export { renewal as renewalReference } from "../payment_references.js";

/** The steps that a delivered order still lacks. `received` is the fingerprint that the buyer has checked. */
export function settlingOperations({ id, status }: { id: string; status: string }, received?: string): Operation[] {
  return [
    ...(status === "DELIVERED" ? [{ accept_delivery: { order: id, received } }] : []),
    ...(status === "SETTLED" ? [] : [{ settle_order: { order: id } }]),
  ];
}

/** One use of a licence, at the minimum price that it allows. The licence's only purpose is the default. */
export function useOperation(
  grant: string,
  { constraints }: Pick<api.GrantRecord, "constraints">,
  { purpose, reference }: { purpose?: string; reference: string },
): { record_use: RecordUse } {
  const price = constraints.find(({ left_operand }) => left_operand === "payAmount");
  const only = constraints.find(({ left_operand, operator }) => left_operand === "purpose" && operator === "eq");
  const paid = price && {
    currency: price.unit,
    amount: String(BigInt(price.right_operand[0]) + (price.operator === "gt" ? 1n : 0n)),
  };
  return {
    record_use: { grant, action: "USE", count: "1", purpose: purpose || only?.right_operand[0], paid, reference },
  };
}
