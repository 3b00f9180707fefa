// What the ids in a transaction stand for. The bytes name an order or a draft, but a signer needs to see it.
import { digest, encode, toHex, type Operation, type wire } from '@sanquan/client';
import { get, t } from '..';

const RECORDS_MAX = 4;

export interface Background {
  /** The operations of the drafts that are signed. The signature binds them through their digest. */
  drafted: object[];
  /** The gist of each record that is named, as the node tells it. */
  records: object[];
}

async function draftedBy({ sign_draft: signed }: Operation): Promise<object[]> {
  if (!signed) return [];
  const { draft } = (
    await get<{ draft: { draft: wire.SubmitDraft } }>(`/v1/drafts/${encodeURIComponent(signed.draft ?? '')}`)
  ).draft;
  if (toHex(digest('sha256', encode('SubmitDraft', draft))) === signed.content) return draft.operations ?? [];
  throw new Error(
    t(
      '节点给出的草案与待签内容不符，请勿签名。',
      'The draft that the node shows is not the one that you would sign. Do not sign it.',
    ),
  );
}

async function gist(key: string): Promise<object[]> {
  type Found = { records: { record: wire.OrderRecord & wire.GrantRecord & Pick<wire.ListingRecord, 'terms'> }[] };
  const { records } = await get<Found>('/v1/records', { key }).catch(() => ({ records: [] }));
  return records.map(({ record: { asset, terms, seller, buyer, holder, price } }) => ({
    asset: asset ?? terms?.asset,
    seller,
    buyer,
    holder,
    price,
    licence_term_ms: terms?.licence_term_ms,
  }));
}

export async function loadBackground(operations: Operation[]): Promise<Background> {
  const fields = operations
    .flatMap((operation) => Object.values(operation))
    .flatMap((one) => Object.entries(one ?? {}));
  const keys = new Set(
    fields.filter(([name, id]) => id && ['order', 'listing', 'grant'].includes(name)).map((field) => field.join('/')),
  );
  return {
    drafted: (await Promise.all(operations.map(draftedBy))).flat(),
    records: keys.size > RECORDS_MAX ? [] : (await Promise.all([...keys].map(gist))).flat(),
  };
}
