// VAT stands beside a listing's terms, so it has an operation of its own (rules version 4).
import type * as api from "../generated/answers.js";
import type { Having } from "../http/answers.js";
import type { Operation } from "../transaction.js";

export interface Vat {
  /** In basis points: 600 is 6 %. */
  rate: number;
  /** True by default. Otherwise the buyer owes the VAT to the seller outside the ledger. */
  included?: boolean;
  /** The income is exempt, and the rate is 0 (rules version 5). */
  exempt?: boolean;
}

/** A listing's `about.vat`. The amounts are minor units, for the listed price. */
export type RawVat = Having<Partial<NonNullable<api.ListingAbout["vat"]>>, "rate_basis_points" | "included">;

export const readVat = (raw?: RawVat): (Vat & { included: boolean }) | undefined =>
  raw && { rate: raw.rate_basis_points, included: raw.included, ...(raw.exempt && { exempt: true }) };

const termsOf = ({ rate, included = true, exempt }: Vat) => ({
  rate_basis_points: rate,
  not_included: !included,
  ...(exempt && { exempt }),
});

/** Without a listing, it states the sender's usual rate. */
export const vatOperation = (vat: Vat, listing?: string): Operation => ({ set_vat: { ...termsOf(vat), listing } });

/** The operation, followed by the VAT if it creates a listing. In one transaction, no order can come between them. */
export function withVat(operation: Operation, vat?: Vat): Operation[] {
  const listing_reference = operation.create_listing?.reference;
  return vat && listing_reference ? [operation, { set_vat: { ...termsOf(vat), listing_reference } }] : [operation];
}
