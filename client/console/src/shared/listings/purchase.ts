// What stands between a reader and a listing. The node remembers purchases, so every client finds the same order.
import { get } from '../../frame';
import { accessCode } from '../downloads/entitlement';
import { DAY_MS } from '../forms/form';
import { loadOrderView } from '../orders/view';
import type { Listing, Money } from '../records/records';

const HOUR_MS = 3_600_000;
const BUYING_ROLES = ['exchange-member', 'data-user'];
const LICENCE_OVER = ['GRANT_EXPIRED', 'GRANT_REVOKED', 'USE_COUNT_EXCEEDED'];

export interface Purchase {
  listing: Listing;
  about: { content?: string; download?: string; has_service?: boolean };
  /** The ledger takes one order under it, so that neither a retry nor a second tab pays again. */
  reference: string;
  /** An order that is open, or whose licence runs. */
  order?: string;
  /** The reader holds a licence that came without an order. */
  isLicensed: boolean;
  isMember: boolean;
  /** What the balance lacks. */
  shortfall?: Money;
}

type Own = { already_bought: boolean; reference: string; order: string; grant: string };

async function hasEnded(id: string): Promise<boolean> {
  const { status, usage_grant } = (await loadOrderView(id)).order;
  return status === 'REFUNDED' || (status === 'SETTLED' && LICENCE_OVER.includes(await accessCode(usage_grant)));
}

export async function loadPurchase(id: string, buyer: string): Promise<Purchase> {
  const [path, party] = [`/v1/market/listings/${encodeURIComponent(id)}`, encodeURIComponent(buyer)];
  const [{ listing, about }, own, { balances }, { roles }] = await Promise.all([
    get<Pick<Purchase, 'listing' | 'about'>>(path),
    get<Own>(`${path}/purchase`),
    get<{ balances: Record<string, string> }>(`/v1/balances/${party}`),
    get<{ roles: { role: string }[] }>(`/v1/organisations/${party}`),
  ]);
  const { price, asset } = listing.terms;
  const lacking = price ? BigInt(price.amount) - BigInt(balances[price.currency] ?? 0) : 0n;
  const isAgain = Boolean(own.order) && !own.already_bought && (await hasEnded(own.order));
  return {
    listing,
    about,
    reference: isAgain ? `buy-${asset}-after-${own.order}` : own.reference,
    order: isAgain ? undefined : own.order || undefined,
    isLicensed: own.already_bought,
    isMember: roles.some(({ role }) => BUYING_ROLES.includes(role)),
    shortfall: price && lacking > 0n ? { currency: price.currency, amount: String(lacking) } : undefined,
  };
}

/** A service delivers at once, whereas a person needs some days. */
export function placeOrder({ listing, reference }: Purchase, purpose: string, downloads: boolean): object {
  const deliverBy = Date.now() + (downloads ? HOUR_MS : 3 * DAY_MS);
  const acceptanceMs = Math.min(7 * DAY_MS, Number(listing.acceptance_ms_max) || Infinity);
  return {
    place_order: {
      client_reference: reference,
      listing: listing.id,
      price: listing.terms.price,
      purpose,
      delivery_deadline_ms: String(deliverBy),
      acceptance_deadline_ms: String(deliverBy + acceptanceMs),
    },
  };
}
