// The spending limit that the example commands propose.
import { money } from '../../frame';
import type { Listing } from '../records/records';

export const SAMPLE_CALLS = 1000n;

/** It pays for the licence and for `SAMPLE_CALLS` calls. A free listing has none. */
export function limitOf(listing: Listing): { currency: string; amount: string } | undefined {
  const [{ price: entry }, { price, per_calls } = { price: undefined, per_calls: 0 }] = [listing.terms, listing.calls];
  const calls = price ? (SAMPLE_CALLS * BigInt(price.amount) + BigInt(per_calls - 1)) / BigInt(per_calls) : 0n;
  const currency = (price ?? entry)?.currency;
  return currency ? { currency, amount: String(calls + BigInt(entry?.amount || 0)) } : undefined;
}

export function limitWords(listing: Listing): string[] {
  const limit = limitOf(listing);
  return limit ? ['--limit', `${money(limit).replace(/^\D*\s|[^\d.]/g, '')}:${limit.currency}`] : [];
}
