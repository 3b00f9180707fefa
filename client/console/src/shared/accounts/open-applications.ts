// Which of a portal's applications still need the reader's office. The portal does not know the register, so the page compares the two.
import type { api } from '@sanquan/client';
import { get, hasPassed } from '../../frame';
import { isOffice } from '../../frame/offices';
import { loadList } from '../records/records';
import type { Checked } from './application';
import { APPLICATIONS, closeApplication, readsPapers, type Filed } from './papers';
import { differsFromRegister, holdsKey, loadStanding } from './standing';

/** Each comparison costs requests, and strangers choose how many applications there are. Later ones count as open. */
const COMPARED_MAX = 50;

export const loadApplications = async () =>
  readsPapers() ? (await get<{ applications: Filed[] }>(APPLICATIONS)).applications : [];

/** Whether the reader's draft for this key waits for its second signature. */
export async function isDrafted({ application: { organisation } }: Pick<Checked, 'application'>): Promise<boolean> {
  const proof = organisation.keys?.[0].possession;
  return (await loadList('/v1/drafts', (page: api.DraftPage) => page.drafts)).some(
    ({ draft }) =>
      !hasPassed(draft.expires_ms) &&
      draft.operations.some((one) => one.claim_organisation?.keys?.[0]?.possession === proof),
  );
}

async function loadTurn({ id: keyId, purpose, application }: Filed): Promise<'own' | 'others' | 'over'> {
  const standing = await loadStanding(application.organisation.id);
  if (purpose === 'new_key') {
    if (holdsKey(standing, keyId)) return 'over';
    return (await isDrafted({ application })) ? 'others' : 'own';
  }
  if (!standing.entry || differsFromRegister(standing, { application, keyId })) return 'own';
  if (!standing.membership) return isOffice('EXCHANGE') ? 'own' : 'others';
  // The node lists an entry that lacks its confirmation as a task.
  return standing.isUnconfirmed ? 'others' : 'over';
}

/** Closes the application if all of it was granted, here or on a command line. That erases its papers. */
export async function catchUp(filed: Filed): Promise<Filed & { isOwnTurn: boolean }> {
  const turn = filed.status === 'waiting' ? await loadTurn(filed) : undefined;
  return { ...(turn === 'over' ? await closeApplication(filed, '') : filed), isOwnTurn: turn === 'own' };
}

/** Oldest first. One that cannot be compared stays, so that it hides no other. */
export async function loadOpenApplications(): Promise<Filed[]> {
  const open: Filed[] = [];
  for (const [place, filed] of (await loadApplications()).entries()) {
    const known = place < COMPARED_MAX ? await catchUp(filed).catch(() => undefined) : undefined;
    if (known?.isOwnTurn ?? true) open.push(filed);
  }
  return open;
}
