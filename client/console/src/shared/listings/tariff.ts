// Writes an exchange's tariff into the reader's new listings.
import { askedFee, withFee, type Tariffs, type wire } from '@sanquan/client';
import { basisPoints, type Share } from '../forms/form';
import { myId } from '../records/records';

export { loadTariffs } from '../../frame/tariffs';

export function underTariff(operation: wire.Operation, tariffs: Tariffs): wire.Operation {
  const terms = operation.create_listing;
  if (!terms?.split) return operation;
  const split = withFee(terms.split, { seller: myId(), exchange: terms.exchange, fee: askedFee(tariffs, terms) });
  return { create_listing: { ...terms, split } };
}

/** The same for the rows of a form, which the seller may still change. */
export function sharesWithFee(shares: Share[], exchange?: string, fee?: number): Share[] {
  const split = shares.map(({ percent, ...payee }) => ({ ...payee, basis_points: basisPoints(percent) }));
  return withFee(split, { seller: myId(), exchange, fee }).map(({ part, organisation = '', basis_points = 0 }) => ({
    part,
    organisation,
    percent: String(basis_points / 100),
  }));
}
