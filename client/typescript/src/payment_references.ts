// The references of payments. `./check --fix` writes this file from ledger/model/references.toml.

/** A buyer's order for an asset. The node finds it whatever follows the asset; the console of 0.2.0 wrote after-ORDER there. */
export function purchase(asset: string, number: string): string {
  return `buy-${asset}-${number}`;
}

/** A licence for calls, bought beside another licence for the same asset. */
export function callLicence(listing: string): string {
  return `call-${listing}`;
}

/** The renewal of an order. Each cancelled renewal uses up one attempt. */
export function renewal(order: string, attempt = 1): string {
  return `renew-${order}${attempt > 1 ? `-${attempt}` : ""}`;
}

/** A refund of this many minor units. The command line of 0.3.0 added the currency. */
export function refund(order: string, amount: string, currency: string): string[] {
  return [`refund-${order}-${amount}`, `refund-${order}-${amount}${currency}`];
}

/** A refund of all that is left of an order's price. */
export function refundOfRest(order: string): string {
  return `refund-${order}-rest`;
}

/** A meter that a saved budget pays for. The digest follows from the budget and the meter's number. */
export function budgetMeter(digest: string): string {
  return `call-${digest}`;
}

/** An imported sale whose own reference does not fit the ledger. */
export function importedSale(digest: string): string {
  return `ref-${digest}`;
}

/** The deposit of a meter that one program opens and closes. */
export function meter(token: string): string {
  return `meter-${token}`;
}

/** The fee for one download. */
export function paidFetch(token: string): string {
  return `fetch-${token}`;
}

/** The fee for a use that the caller has not named. */
export function paidUse(token: string): string {
  return `use-${token}`;
}

/** The price of an asset's ownership. */
export function ownershipSale(token: string): string {
  return `sale-${token}`;
}

/** A payout to a member's bank account. */
export function payout(token: string): string {
  return `payout-${token}`;
}

/** Whatever a form of the console sends. It keeps its token while it is open. */
export function webForm(token: string): string {
  return `web-${token}`;
}
