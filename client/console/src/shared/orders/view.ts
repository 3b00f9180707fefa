// What the node tells about one order, and what follows from it for the money.
import type { api, decoded } from '@sanquan/client';
import { get, hasRules4 } from '../../frame';
import { isDisputed, outcomeOf, refundOf, WHOLE, type Case, type Outcome } from '../../frame/refunds';
import { loadCase } from '../disputes/dispute';
import { isClosed, loadList, myId, type Order, type PaymentTerms } from '../records/records';
import { accountOf } from '../records/order-account';

export type OrderView = Case &
  PaymentTerms & {
    calls?: decoded.CallOffer;
    plan?: decoded.Plan;
    /** The reader's open renewal delivers a file that its running licence gives it anyway. */
    onlyExtends?: boolean;
  };

/** When each step was taken, by the journal's kind of row. */
export type Times = Partial<Record<string, string>>;

/** A listing's calls and plan never change, and an order's page reads the order at every block. */
const knownTerms = new Map<string, Pick<OrderView, 'calls' | 'plan'>>();

/** A licence that counts or prices its downloads is refused here, so its renewal still brings the file. */
async function onlyExtends({ order, holding, sealed, ordered_content }: Case): Promise<boolean> {
  const isOpen = order.status === 'FUNDED' || (order.status === 'DELIVERED' && order.delivered === ordered_content);
  if (!isOpen || !holding?.renews || sealed || order.buyer !== myId()) return false;
  const grant = (await loadCase(holding.renews)).order.usage_grant;
  const access = await get<api.AccessAnswer>('/v1/access', { grant, edition: holding.edition || undefined });
  return access.code === 'OK' && access.fingerprint === ordered_content;
}

export async function loadOrderView(id: string): Promise<OrderView> {
  const found = await loadCase(id);
  const { listing } = found.order;
  // A panel may read an order, but not its listing.
  if (listing && !knownTerms.has(listing))
    await get<api.ListingAnswer>(`/v1/market/listings/${listing}`).then(
      (offer) => knownTerms.set(listing, { calls: offer.listing.calls, plan: offer.about?.plan }),
      () => undefined,
    );
  return { ...found, ...knownTerms.get(listing), onlyExtends: await onlyExtends(found).catch(() => false) };
}

/** The orders that the reader may see, newest first. They have their accounts, but neither deadlines nor remedies. */
export async function loadOrders(asset = ''): Promise<OrderView[]> {
  const query = { asset, details: hasRules4() ? 'true' : '' };
  return (await loadList('/v1/market/orders', (page: api.OrderPage) => page.orders, query))
    .sort((a, b) => Number(b.placed_ms) - Number(a.placed_ms))
    .map(({ account, deposit, holding, refund, refundable, ...order }) => ({
      order,
      account,
      deposit,
      holding,
      refund,
      refundable,
    }));
}

export const awaitsStep = (view: OrderView) => !isClosed(view.order) || isDisputed(view) || Boolean(view.deposit?.ripe);

/** After it, the buyer of a funded order can take its money back. */
export const deliveryDeadline = ({ order, sealed }: OrderView) =>
  sealed?.root ? sealed.release_deadline_ms : order.delivery_deadline_ms;
export const complaintDeadline = (view: OrderView) => view.complaint_deadline_ms ?? view.order.acceptance_deadline_ms;

/** A network that is not strict lets the seller record any fingerprint. */
export const deliveredAnother = ({ order, ordered_content }: OrderView) =>
  Boolean(order.delivered && ordered_content && order.delivered !== ordered_content);

/** Nothing for a free order. After a partial refund, the order itself holds only what was paid. */
export const orderedPrice = (view: OrderView) => view.order.price && accountOf(view).price;

/** The refund and the rest, once it is settled or ruled that some money goes back. */
export function division(view: OrderView): Outcome | undefined {
  const { status, price } = view.order;
  if (view.deposit) return undefined;
  const outcome = price && (status === 'REFUNDED' ? refundOf(price, WHOLE) : outcomeOf(view));
  return outcome?.basisPoints ? outcome : undefined;
}

export interface Contact {
  /** HOST:PORT of the seller's delivery service. */
  service?: string;
  dataset?: decoded.Dataset;
}

/** How the seller is reached, as far as the ledger says and the reader may see. */
export async function loadContact({ seller, asset }: Pick<Order, 'seller' | 'asset'>): Promise<Contact> {
  const [published, found] = await Promise.all([
    get<api.ServiceAnswer>(`/v1/services/${encodeURIComponent(seller)}`),
    get<api.Asset>(`/v1/assets/${asset}`).catch(() => undefined),
  ]);
  return { service: published.service?.address, dataset: found?.dataset?.dataset };
}
