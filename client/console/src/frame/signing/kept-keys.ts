// Makes the keys that a browser keeps, and signs in with them.
import { createBrowserKey, openBrowserKey } from '@sanquan/client';
import { ref } from 'vue';
import { myKey } from '../powers';
import { keyToResume, resumeWith } from '../session';
import { me } from '../state';
import { keepKey, keptKeys, type KeptKey } from './key-store';
import { connect, keyState, shutOut, signInWith } from './keys';

/** Without its promise, a browser may delete keys when space runs short, and Safari after seven days without a visit. */
export const mayLoseKeys = ref(false);

/** A browser may ask its user first, so nothing should wait for this. */
export async function askToKeepKeys(): Promise<void> {
  mayLoseKeys.value = !(await navigator.storage?.persisted?.().catch(() => false));
  if (mayLoseKeys.value) mayLoseKeys.value = !(await navigator.storage?.persist?.().catch(() => false));
}

/** A key that still waits for its registration is used again, because a reply that names it may be on its way. */
export async function waitingKey(organisation: string): Promise<KeptKey | undefined> {
  const { chain } = await connect();
  return (await keptKeys(chain.id)).find((kept) => kept.organisation === organisation && !kept.label);
}

export async function makeKeptKey(organisation: string): Promise<KeptKey> {
  const { chain } = await connect();
  const key = await createBrowserKey(chain);
  const kept = { id: openBrowserKey(key).id, chain: chain.id, organisation, key };
  await keepKey(kept);
  void askToKeepKeys();
  return kept;
}

export async function signInKept(kept: KeptKey): Promise<void> {
  if ((await keyState(kept.id)) === 'ended') return shutOut(kept.organisation, kept.id);
  await signInWith(openBrowserKey(kept.key), kept.organisation);
  resumeWith(kept.id);
  await keepKey({ ...kept, label: myKey.value?.label });
}

export async function resumeSession(): Promise<void> {
  const { chain } = await connect();
  const kept = (await keptKeys(chain.id)).find(({ id }) => id === keyToResume());
  if (kept && !me.value) await signInKept(kept);
}
