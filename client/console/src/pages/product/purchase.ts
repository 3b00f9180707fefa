// What stands between a reader and a listing.
import { type api, orderOperation, orderPrice, type Having } from '@sanquan/client';
import { get, ledgerTime } from '../../frame';
import { isLoopback, loadPublished } from '../../shared/downloads/reach';
import { DAY_MS } from '../../shared/forms/form';
import { loadHolding, type Holding } from '../../shared/listings/holding';
import type { About } from '../../shared/listings/offers';
import { loadRenewal, type Renewal } from '../../shared/listings/renewal';
import { loadEdition } from '../../shared/records/editions';
import type { Listing, Money } from '../../shared/records/records';

const HOUR_MS = 3_600_000;
const BUYING_ROLES = ['exchange-member', 'data-user'];

export interface Purchase extends Holding {
  listing: Listing;
  about: About;
  /** A new order would continue the reader's running licence. */
  renewal?: Renewal;
  isMember: boolean;
  /** The seller's address, if only its own computer can reach it. */
  localAddress?: string;
  /** What the balance lacks. */
  shortfall?: Money;
}

export async function loadPurchase(id: string, buyer: string): Promise<Purchase> {
  const [path, party] = [`/v1/market/listings/${encodeURIComponent(id)}`, encodeURIComponent(buyer)];
  const [{ listing, about }, holding, { balances }, { roles }] = await Promise.all([
    get<Having<api.ListingAnswer, 'about'>>(path),
    loadHolding(id, buyer),
    get<api.Balances>(`/v1/balances/${party}`),
    get<api.Organisation>(`/v1/organisations/${party}`),
  ]);
  const { service, host } = await loadPublished(listing.seller);
  const price = orderPrice((holding.agreed ?? listing.terms).price, about.first_fee);
  const lacking = price ? BigInt(price.amount) - BigInt(balances[price.currency] ?? 0) : 0n;
  return {
    listing,
    about,
    ...holding,
    renewal: await loadRenewal(listing, buyer, about.plan),
    isMember: roles.some(({ role }) => BUYING_ROLES.includes(role)),
    localAddress: service && !host && isLoopback(service.address) ? service.address : undefined,
    shortfall: price && lacking > 0n ? { currency: price.currency, amount: String(lacking) } : undefined,
  };
}

/** The fingerprint of what a new order would be delivered. */
export async function contentOnSale({ listing, about }: Purchase): Promise<string> {
  const edition = about.series?.live && about.plan ? about.series.on_sale : 0;
  return edition ? (await loadEdition(listing.terms.asset, edition)).content : (about.content ?? '');
}

/** A service delivers at once, whereas a person needs some days. */
export function placeOrder(purchase: Purchase, purpose: string, downloads: boolean): object {
  const { listing, about, agreed, renewal } = purchase;
  const { reference } = renewal ?? purchase;
  const deliverWithinMs = downloads ? HOUR_MS : 3 * DAY_MS;
  return orderOperation(
    { ...listing, about },
    { reference, purpose, nowMs: ledgerTime(), deliverWithinMs, agreed, renews: renewal?.renews },
  );
}
