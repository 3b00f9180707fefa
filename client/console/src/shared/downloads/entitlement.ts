// What a download rests on: the order until it is settled, and then the licence, which may count or price each use.
import { type api, useOperation, type Source } from '@sanquan/client';
import { explain, get, transact } from '../../frame';
import { credentials } from '../../frame/session';
import { makeReference } from '../forms/form';
import { recall, remember } from '../orders/notes';
import { loadRecord, type Order } from '../records/records';

export const accessCode = async (grant: string, use?: string, edition?: number) =>
  (await get<api.AccessAnswer>('/v1/access', { grant, use, edition })).code;

/** Names the download of one edition under an order. */
export const editionId = (order: string, edition?: number) => (edition ? `${order}/${edition}` : order);

/** The reference is noted first, so that a reload finds the use again instead of paying for another. */
async function spendUse({ usage_grant: grant, purpose }: Order, id: string): Promise<string | undefined> {
  const record = await loadRecord<api.GrantRecord>(`grant/${grant}`);
  const reference = recall('use', id) ?? makeReference();
  remember('use', id, reference);
  const receipt = await transact([useOperation(grant, record, { purpose, reference })]);
  return receipt && reference;
}

/** After a withdrawal of consent, a licence covers the cleaned content instead of the delivered one. */
export async function cleanedContent({ usage_grant: grant, delivered }: Order): Promise<string | undefined> {
  const content = grant && (await get<api.AccessAnswer>('/v1/access', { grant })).fingerprint;
  return content && content !== delivered ? content : undefined;
}

/** Where a new owner gets the file of its asset, if a former owner still serves it. */
export async function ownersSource(asset: string): Promise<Source | undefined> {
  const key = credentials.value?.signer?.id;
  const { code, basis, seller, fingerprint } = await get<Required<api.AccessAnswer>>('/v1/access', { asset, key });
  return code === 'OK' && basis === 'OWNER' ? { seller, asset, content: fingerprint, isOwner: true } : undefined;
}

/** Gives nothing if the reader declines to spend a use. `beforePaying` throws if the file cannot arrive. */
export async function sourceOf(
  order: Order,
  content: string,
  beforePaying: () => Promise<void>,
  edition?: number,
): Promise<Source | undefined> {
  const { id, seller, asset, usage_grant: grant } = order;
  const file = { seller, asset, content, edition };
  if (!grant) return { ...file, order: id };
  const earlier = recall('use', editionId(id, edition));
  if (earlier && (await accessCode(grant, earlier, edition)) === 'OK') return { ...file, grant, use: earlier };
  // After the sale of a series, its new owner serves the later editions.
  const { code, seller: server = seller } = await get<api.AccessAnswer>('/v1/access', { grant, edition });
  if (code === 'OK') return { ...file, seller: server, grant };
  if (code !== 'ACCESS_USE_NEEDED') throw new Error(explain(code));
  await beforePaying();
  const use = await spendUse(order, editionId(id, edition));
  return use ? { ...file, grant, use } : undefined;
}
