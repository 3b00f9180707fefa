// Who is signed in. The key lives in this tab's memory alone, so a reload signs out.
import type { Signer } from '@sanquan/client';
import { ref, shallowRef } from 'vue';
import { me } from './state';

export interface Credentials {
  signer: Signer;
  authorise(method: string, target: string, body: string): Promise<string>;
}

/** Absent for a visitor, and for a party whose key is kept elsewhere. */
export const credentials = shallowRef<Credentials>();
export const signingIn = ref(false);

export function askSignIn(): void {
  signingIn.value = true;
}

export function signOut(): void {
  credentials.value = undefined;
  me.value = undefined;
}
