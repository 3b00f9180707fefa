// Who is signed in. A key file's key lives in this tab's memory alone; only a key that the browser keeps survives a reload.
import type { Signer } from '@sanquan/client';
import { ref, shallowRef } from 'vue';
import { myKey } from './powers';
import { me } from './state';

const RESUMED = 'sanquan.signed-in';

export interface Credentials {
  signer: Signer;
  authorise(method: string, target: string, body: string | Uint8Array): Promise<string>;
}

/** Absent for a visitor, and for a party whose key is kept elsewhere. */
export const credentials = shallowRef<Credentials>();
export const signingIn = ref(false);
/** Counts the requests whose signature was turned down. */
export const rebuffs = ref(0);
/** The organisation whose key ended while the reader was signed in with it. */
export const removedFrom = ref('');

export function askSignIn(): void {
  signingIn.value = true;
}

/** The id of the kept key with which a new page signs in. */
export function keyToResume(): string | null {
  try {
    return localStorage.getItem(RESUMED);
  } catch {
    return null; // A browser that denies storage keeps no keys either.
  }
}

export const resumeWith = (keyId: string) => localStorage.setItem(RESUMED, keyId);

export function signOut(): void {
  if (keyToResume()) localStorage.removeItem(RESUMED);
  credentials.value = myKey.value = me.value = undefined;
}

/** Whoever signs out in one tab expects the same of the others. */
export function followOtherTab({ key, oldValue, newValue }: StorageEvent): void {
  if (key === RESUMED && !newValue && oldValue === credentials.value?.signer.id) signOut();
}
