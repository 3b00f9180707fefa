// How far an applicant has come, as the public register tells it.
import type { api, wire } from '@sanquan/client';
import { get, hasPassed, Problem } from '../../frame';
import { fingerprintOf, type Checked } from './application';

export type Entry = api.Organisation;

export interface Standing {
  id: string;
  entry?: Entry;
  /** An exchange entered it, and the informatisation authority has not confirmed that yet. */
  isUnconfirmed: boolean;
  membership?: api.RoleRecord;
}

export const unlessMissing = (error: unknown) =>
  error instanceof Problem && error.status === 404 ? undefined : Promise.reject(error);
const lasts = (until?: string) => !hasPassed(until);

export async function loadStanding(id: string): Promise<Standing> {
  const entry = await get<Entry>(`/v1/organisations/${encodeURIComponent(id)}`).catch(unlessMissing);
  const unconfirmed = entry && (await get('/v1/records', { key: `unconfirmed/${id}` }).catch(unlessMissing));
  const membership = entry?.roles.find((held) => held.role === 'exchange-member' && lasts(held.valid_until_ms));
  return { id, entry, isUnconfirmed: Boolean(unconfirmed), membership };
}

export const holdsKey = ({ entry }: Pick<Standing, 'entry'>, keyId: string) =>
  entry?.keys.some((key) => key.key_id === keyId && !Number(key.revoked_ms) && lasts(key.valid_until_ms)) ?? false;

/** SECURITY: anybody can apply under any id, so an application speaks for a registered organisation only with its key. */
export function differsFromRegister(
  { entry }: Standing,
  { application, keyId }: Pick<Checked, 'application' | 'keyId'>,
): boolean {
  if (!entry) return false;
  const gist = ({ name, kind, region }: Omit<wire.RegisterOrganisation, 'keys'>) =>
    JSON.stringify([name?.zh ?? '', name?.en ?? '', kind, region]);
  return !holdsKey({ entry }, keyId) || gist(entry.organisation) !== gist(application.organisation);
}

/** What the informatisation authority signs. An entry that an exchange made needs only its confirmation. */
export const registering = ({ id, entry }: Standing, { application, keyId }: Checked): wire.Operation =>
  entry
    ? { confirm_organisation: { id, key_ids: [keyId], evidence: fingerprintOf(application) } }
    : { register_organisation: application.organisation };

/** What an exchange signs. Whom it enters itself is a member at once. */
export function admitting({ id, entry, membership }: Standing, applied?: Checked): wire.Operation[] {
  if (membership) return [];
  if (!entry && applied) return [{ register_organisation: applied.application.organisation }];
  return [{ grant_role: { organisation: id, role: 'EXCHANGE_MEMBER' } }];
}
