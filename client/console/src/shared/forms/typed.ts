// Keeps what was typed into a form until it is sent. It stays in this tab, and signing out erases it.
import { watch } from 'vue';
import { me, myKey } from '../../frame';

const PREFIX = 'sanquan.typed.';
/** A browser cannot store a chosen file, so files survive a link and Back, but no reload. */
const files = new Map<string, Record<string, File>>();

/** It leaves out the chain's id, because a form may open before the node has answered. */
const keyOf = (name: string) => PREFIX + [me.value?.id, myKey.value?.key_id, name].join('.');

function withStorage<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(sessionStorage);
  } catch {
    return undefined; // A form must also work where storage is denied or full.
  }
}

/** Restores the reactive `values`, and saves each change. Call the result once they are sent. Never pass a secret. */
export function keepTyped<T extends object>(name: string, values: T): () => void {
  const [key, untouched] = [keyOf(name), JSON.stringify(values)];
  const kept = withStorage((storage) => JSON.parse(storage.getItem(key) ?? 'null'));
  // A form that now starts from other values is about something else.
  if (kept?.untouched === untouched) Object.assign(values, kept.values);
  else files.delete(key);
  watch(values, () => withStorage((storage) => storage.setItem(key, JSON.stringify({ untouched, values }))), {
    flush: 'sync',
  });
  return () => {
    files.delete(key);
    withStorage((storage) => storage.removeItem(key));
  };
}

/** The files of the form with this name, by their questions. The caller adds to them. */
export function keptFiles(name: string): Record<string, File> {
  const found = files.get(keyOf(name)) ?? {};
  files.set(keyOf(name), found);
  return found;
}

watch(me, (reader) => {
  if (reader) return;
  files.clear();
  withStorage((storage) => Object.keys(storage).forEach((key) => key.startsWith(PREFIX) && storage.removeItem(key)));
});
