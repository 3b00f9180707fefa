// Digests by the network's suite. `index.ts` leaves this file out, so the first page need not load the cryptography.
import { sha256 } from '@noble/hashes/sha2';
import { contentHash, digest, fromHex, toHex, type HashName } from '@sanquan/client';
import { explain } from './language';
import { status } from './state';

const PIECE_BYTES = 2 << 20;

export interface Hasher {
  update(piece: Uint8Array): unknown;
  /** Ends the hash, and gives it in hexadecimal. */
  finish(): string;
}

/** A guess could put a fingerprint on the ledger that no file matches. */
function hashName(): HashName {
  if (!status.value) throw new Error(explain('UNREACHABLE'));
  return contentHash(status.value);
}

export const hashLabel = () => (contentHash(status.value) === 'sm3' ? 'SM3' : 'SHA-256');

export const fingerprint = (content: string | Uint8Array) =>
  toHex(digest(hashName(), typeof content === 'string' ? new TextEncoder().encode(content) : content));

/** For a file, which may not fit in memory. */
export async function openHasher(): Promise<Hasher> {
  if (hashName() === 'sm3') return (await import('./sm3')).openSm3();
  const state = sha256.create();
  return { update: (piece) => state.update(piece), finish: () => toHex(state.digest()) };
}

/** The salt is hexadecimal, and is hashed before the file. */
export async function fileFingerprint(file: Blob, salt = '', onProgress?: (part: number) => void): Promise<string> {
  const hasher = await openHasher();
  hasher.update(fromHex(salt));
  for (let start = 0; start < file.size; start += PIECE_BYTES) {
    onProgress?.(start / file.size);
    hasher.update(new Uint8Array(await file.slice(start, start + PIECE_BYTES).arrayBuffer()));
  }
  return hasher.finish();
}
