// A product is what one seller offers of one asset. Each of its listings is a plan.
import type { Offer } from './offers';

type Plan = Pick<Offer, 'licence_term_ms' | 'about'>;

const productOf = ({ asset, seller }: Offer) => `${asset} ${seller}`;
const isTrial = ({ about }: Plan) => Number(about.plan?.trial ?? false);

/** Paid plans from the shortest term, and then trials. The first one stands for the product. */
export const inOrder = <T extends Plan>(plans: T[]): T[] =>
  plans.toSorted((a, b) => isTrial(a) - isTrial(b) || Number(a.licence_term_ms) - Number(b.licence_term_ms));

/**
 * The products of one page of offers, each with its plans. `allOf` knows an asset's offers on other pages too, in the same order.
 * A product then stands on the page of its first plan alone. With `keepsOrder`, that plan also stands for it.
 */
export function productsOf(page: Offer[], allOf: (asset: string) => Offer[] = () => [], keepsOrder = false): Offer[][] {
  return page.flatMap((offer) => {
    const isSame = (other: Offer) => productOf(other) === productOf(offer);
    const known = allOf(offer.asset).filter(isSame);
    const plans = known.some(({ id }) => id === offer.id) ? known : page.filter(isSame);
    return plans[0].id === offer.id ? [keepsOrder ? plans : inOrder(plans)] : [];
  });
}
