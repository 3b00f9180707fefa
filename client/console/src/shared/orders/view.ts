// What the node tells about one order, and what follows from it for the money.
import type { api, decoded } from '@sanquan/client';
import { get } from '../../frame';
import { outcomeOf, refundOf, WHOLE, type Case, type Outcome } from '../../frame/refunds';
import { loadCase } from '../disputes/dispute';
import type { Order, PaymentTerms } from '../records/records';

export type OrderView = Case & PaymentTerms & { calls?: decoded.CallOffer; plan?: decoded.Plan };

/** When each step was taken, by the journal's kind of row. */
export type Times = Partial<Record<string, string>>;

/** A listing's calls and plan never change, and an order's page reads the order at every block. */
const knownTerms = new Map<string, Pick<OrderView, 'calls' | 'plan'>>();

export async function loadOrderView(id: string): Promise<OrderView> {
  const found = await loadCase(id);
  const { listing } = found.order;
  // A panel may read an order, but not its listing.
  if (listing && !knownTerms.has(listing))
    await get<api.ListingAnswer>(`/v1/market/listings/${listing}`).then(
      (offer) => knownTerms.set(listing, { calls: offer.listing.calls, plan: offer.about?.plan }),
      () => undefined,
    );
  return { ...found, ...knownTerms.get(listing) };
}

/** After it, the buyer of a funded order can take its money back. */
export const deliveryDeadline = ({ order, sealed }: OrderView) =>
  sealed?.root ? sealed.release_deadline_ms : order.delivery_deadline_ms;
export const complaintDeadline = (view: OrderView) => view.complaint_deadline_ms ?? view.order.acceptance_deadline_ms;

/** A network that is not strict lets the seller record any fingerprint. */
export const deliveredAnother = ({ order, ordered_content }: OrderView) =>
  Boolean(order.delivered && ordered_content && order.delivered !== ordered_content);

/** After a partial refund, the order itself holds only what was paid. */
export const orderedPrice = ({ order, dispute, deposit }: OrderView) => deposit?.price ?? dispute?.price ?? order.price;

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
