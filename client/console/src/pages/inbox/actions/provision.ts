// The tasks around provided data, whose rows do not say what there is to sign.
import { loadDataApplications, type DataApplication } from '../../../shared/provision/applications';
import { loadWay, type Way } from '../../../shared/selling/way';

export interface ProvisionCase {
  way?: Way;
  application?: DataApplication;
}

const ABOUT_APPLICATIONS = ['data-application', 'application-approved', 'application-refused'];

export const isAboutProvision = (kind: string) =>
  ['provision', 'provision-refused', 'data-shared', ...ABOUT_APPLICATIONS].includes(kind);

/** The subject of these is the other party, because one row stands for all its datasets. */
export const isAboutEntrusting = (kind: string) =>
  ['entrust-again', 'entrusting-lapsed', 'entrusting-ends', 'data-entrusted'].includes(kind);

export async function loadProvisionCase(kind: string, subject: string, asset = ''): Promise<ProvisionCase> {
  if (kind === 'provision') return { way: await loadWay(subject) };
  if (!ABOUT_APPLICATIONS.includes(kind)) return {};
  return { application: (await loadDataApplications({ asset })).find(({ id }) => id === subject) };
}
