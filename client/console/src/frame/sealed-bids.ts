// The price and salt of a bid, from its sealing to its reveal. `sanquan tender bid` saves the same file.
import { type decoded, domainDigest, encode } from '@sanquan/client';
import { download } from './download';
import { explain } from './language';
import { status } from './state';

export type Opening = decoded.BidOpening;

const NAME_DIGITS = 16;
const ofThisVisit = new Map<string, string>();
const keyOf = (commitment: string) => `sanquan.bid.${commitment}`;

export const bidFileName = (commitment: string) => `bid-${commitment.slice(0, NAME_DIGITS)}.json`;

function commitmentOf(opening: Opening): string {
  if (!status.value) throw new Error(explain('UNREACHABLE'));
  const chain = { id: status.value.chain_id, hash: status.value.hash };
  return domainDigest('bid-commitment', chain, encode('BidOpening', opening));
}

/** Saves the bid as a file and in this browser, and gives its commitment. */
export function sealBid(opening: Opening): string {
  const [commitment, written] = [commitmentOf(opening), JSON.stringify(opening)];
  if (!ofThisVisit.has(commitment)) download(bidFileName(commitment), `${written}\n`, 'application/json');
  ofThisVisit.set(commitment, written);
  try {
    localStorage.setItem(keyOf(commitment), written);
  } catch {
    // The saved file has it too.
  }
  return commitment;
}

/** From a bid file's text, or else from this browser. Gives nothing unless it opens that very commitment. */
export function keptBid(tender: string, commitment: string, written?: string): Opening | undefined {
  try {
    const opening: Opening = JSON.parse(
      written ?? ofThisVisit.get(commitment) ?? localStorage.getItem(keyOf(commitment)) ?? '',
    );
    return opening.reveal?.tender === tender && commitmentOf(opening) === commitment ? opening : undefined;
  } catch {
    return undefined;
  }
}
