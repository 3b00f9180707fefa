// Names for ids. Each function answers with the id at first, and updates its callers when the name arrives.
import { shallowReactive, watch } from 'vue';
import { text, type Text } from './language';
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

function lookUp<T>(list: string, id: string, pick: (answer: T) => Text): string {
  const path = `/v1/${list}/${encodeURIComponent(id)}`;
  if (id && !asked.has(path)) {
    const lane = asked.add(path).size % LANES;
    lanes[lane] = lanes[lane].then(async () => {
      const reader = me.value;
      const name = await get<T>(path)
        .then(pick)
        .catch(() => undefined);
      if (reader === me.value) known.set(path, name);
    });
  }
  return text(known.get(path)) || id;
}

export const partyName = (id = '') =>
  lookUp<{ organisation: { name: Text } }>('organisations', id, (found) => found.organisation.name);
export const assetTitle = (code = '') =>
  lookUp<{ dataset: { dataset: { title: Text } } }>('assets', code, (found) => found.dataset.dataset.title);
export const sectorName = (code = '') =>
  text(genesis.value?.sectors.find((sector) => sector.code === code)?.name) || code;
