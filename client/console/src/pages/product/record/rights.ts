// Reads who could use an asset at a moment.
import type { api } from '@sanquan/client';
import { Problem, get } from '../../../frame';
import type { Rights } from '../../../shared/records/assets';

/** Reads up to `pages` pages from one height. `when` is an RFC 3339 time, or '' for now. */
export async function loadRights(asset: string, when: string, pages: number): Promise<Rights | undefined> {
  const at = when && (await get<api.BlockAtTime>(`/v1/time/${encodeURIComponent(when)}`)).height;
  let rights: Rights;
  try {
    rights = await get<Rights>('/v1/rights', { asset, at });
  } catch (error) {
    if (at && error instanceof Problem && error.code === 'NOT_FOUND') return undefined;
    throw error;
  }
  for (let page = 1; page < pages && rights.next_cursor; page++) {
    const more: Rights = await get('/v1/rights', { asset, at: rights.at, cursor: rights.next_cursor });
    rights.grants.push(...more.grants);
    rights.proof_keys.push(...more.proof_keys);
    rights.next_cursor = more.next_cursor;
  }
  return { ...rights, proof_keys: [...new Set(rights.proof_keys)] };
}

export function endOf({ grant, effective_until_ms }: api.Grant): number {
  return Number(effective_until_ms ?? grant.valid_until_ms);
}

/** The node judges at the time of a block. A term may have begun or ended between that block and the moment asked for. */
export function changeSince(held: api.Grant, blockMs: number, askedMs: number): 'ended' | 'began' | undefined {
  const isBetween = (ms: number): boolean => blockMs < ms && ms <= askedMs;
  if (Number(held.grant.revoked_ms)) return undefined;
  if (isBetween(endOf(held))) return 'ended';
  return isBetween(Number(held.grant.valid_from_ms)) ? 'began' : undefined;
}
