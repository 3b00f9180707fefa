// What the reader's office may see of an asset that it has to judge.
import type { api } from '@sanquan/client';
import { get, me } from '../../../frame';
import { credentials } from '../../../frame/session';
import type { NamedSource } from '../../../shared/downloads/arrival';
import { editionsPath } from '../../../shared/records/editions';
import { loadList, myId } from '../../../shared/records/records';
import { CONSENT_FORM, loadFileStatements, reasonOf } from '../../../shared/reviews/file-requests';

const EDITIONS_LOOKED_AT = 50;
const NEWEST_FOR_SUPERVISORS = 5;

/** The registered file, the editions that wait or are stopped, and the `newest` ones, as far as the ledger gives them to the reader. */
async function loadSources(asset: string, newest: number): Promise<NamedSource[]> {
  const { editions } = await get<api.EditionPage>(editionsPath(asset), { limit: EDITIONS_LOOKED_AT, newest: true });
  const sources = new Map<string, NamedSource>();
  const last = Math.max(...editions.map(({ number }) => number));
  const wanted = editions.filter(({ status, number }) => status !== 'EDITION_PUBLISHED' || number > last - newest);
  for (const named of [undefined, ...wanted]) {
    const query = { asset, key: credentials.value?.signer?.id, edition: named?.number };
    const { code, seller, fingerprint: content } = await get<Required<api.AccessAnswer>>('/v1/access', query);
    if (code === 'OK') sources.set(content, { seller, asset, content, isOwner: true, edition: query.edition, named });
  }
  return [...sources.values()];
}

async function loadRefusal(asset: string): Promise<string | undefined> {
  const answer = (await loadFileStatements(asset, CONSENT_FORM)).find(({ statement }) => statement.asker === myId());
  return answer && reasonOf(answer);
}

/** Nothing unless a review or a listing waits for the reader, or it may stop the asset. */
export async function loadReview({ code, sector, review }: api.Asset) {
  if (!review || !me.value) return undefined;
  const isExchange = me.value.roles.includes('exchange');
  const sectors = me.value.roles.flatMap((role) => /^sector-authority\/(.+)/.exec(role)?.[1] ?? []);
  const listings = isExchange
    ? await loadList('/v1/market/listings', (page: api.ListingPage) => page.listings, { asset: code })
    : [];
  const listing = listings.find(({ status, terms }) => status === 'COMPLIANCE_CHECK' && terms.exchange === myId());
  if (isExchange && !listing) return undefined;
  return {
    ...review,
    seller: listing?.seller ?? review.seller,
    grounds: {
      listing: listing && `listing/${listing.id}`,
      source_sector: sectors.includes(sector) ? undefined : sectors.at(0),
    },
    sources: review.file === 'AGREED' ? await loadSources(code, review.supervises ? NEWEST_FOR_SUPERVISORS : 0) : [],
    refusal: review.file === 'REFUSED' ? await loadRefusal(code) : undefined,
  };
}
