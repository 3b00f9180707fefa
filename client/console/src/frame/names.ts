// Names for ids. Each function answers with the id at first, and updates its callers when the name arrives.
import type { api, RecordsOf } from '@sanquan/client';
import { shallowReactive, watch } from 'vue';
import { text, visible, word, type Text } from './language';
import { get } from './ledger';
import { genesis, me, revision } from './state';

const LANES = 3; // Leaves some of the browser's six connections to the page's own reads.
const lanes = Array.from({ length: LANES }, () => Promise.resolve());
const known = shallowReactive(new Map<string, Text | undefined>());
const asked = new Set<string>();

function forget(paths: string[]) {
  for (const path of paths) {
    asked.delete(path);
    known.delete(path);
  }
}
watch(me, () => forget([...asked])); // Not every title is public.
watch(revision, () => forget([...asked].filter((path) => !known.get(path))));

function remember(path: string, load: () => Promise<Text | undefined>): string {
  if (!asked.has(path)) {
    const lane = asked.add(path).size % LANES;
    lanes[lane] = lanes[lane].then(async () => {
      const reader = me.value;
      const name = await load().catch(() => undefined);
      if (reader === me.value) known.set(path, name);
    });
  }
  return text(known.get(path));
}

function lookUp<T>(prefix: string, id: string, pick: (answer: T) => Text | undefined): string {
  const path = prefix + encodeURIComponent(id);
  return (id && remember(path, () => get<T>(path).then(pick))) || id;
}

export const partyName = (id = '') =>
  lookUp<api.Organisation>('/v1/organisations/', id, (found) => found.organisation.name);
export const assetTitle = (code = '') => lookUp<api.Asset>('/v1/assets/', code, (found) => found.dataset.dataset.title);

/** A publisher is a text in one language. Where it names the asset's owner, the register has the other language. */
export const publisherName = (publisher: string, code: string) =>
  remember(`publisher/${publisher}`, async () => {
    const [owner] = (await get<api.Asset>(`/v1/assets/${code}`)).asset.owners;
    const { name } = (await get<api.Organisation>(`/v1/organisations/${owner.organisation}`)).organisation;
    return [name.zh, name.en].includes(publisher) ? name : { zh: publisher, en: publisher };
  }) || visible(publisher);

/** Pilot sectors are approved after genesis, so their names come from their records. */
export function sectorName(code = ''): string {
  type Found = RecordsOf<api.SectorRecord>;
  const founding = genesis.value?.sectors.find((sector) => sector.code === code);
  if (founding || !genesis.value) return text(founding?.name) || code;
  return lookUp<Found>('/v1/records?key=sector%2F', code, ({ records }) => records[0].record.name);
}

/** A role as the node writes it, such as sector-authority/S01. */
export const roleName = (role: string) =>
  role
    .split('/')
    .filter(Boolean)
    .map((part) => (/^[A-Z]\d\d$/.test(part) ? sectorName(part) : word(part)))
    .join(' · ');
