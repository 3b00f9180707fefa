// One page of an asset's editions, with what the reader is to them.
import type { api } from '@sanquan/client';
import { get, hasPassed, may, me } from '../../frame';
import { editionsPath, loadLicences } from '../records/editions';

/** BOUND: a chain of renewals needs only its newest licence, and few buyers hold others beside it. */
const LICENCES_ASKED_MAX = 3;
export const EDITIONS_PER_PAGE = 10;

/** `order` is the reader's, and includes the edition. */
export type Edition = api.Edition & { order?: string };

export interface Series extends api.EditionPage {
  asset: string;
  owners: string[];
  editions: Edition[];
  isLicensed: boolean;
}

/** The newest editions, or those below `before`. */
export async function loadSeries(asset: string, owners: string[], before?: number): Promise<Series> {
  const read = (grant?: string) =>
    get<api.EditionPage>(editionsPath(asset), { newest: true, before, limit: EDITIONS_PER_PAGE, grant });
  const licences = ((await loadLicences(asset))?.licences ?? [])
    .filter(({ order, until_ms }) => order && !hasPassed(until_ms))
    .slice(-LICENCES_ASKED_MAX)
    .reverse();
  const pages = await Promise.all(licences.length ? licences.map(({ grant }) => read(grant)) : [read()]);
  const includes = (page: api.EditionPage, number: number) =>
    page.editions.some((one) => one.number === number && one.included === 'OK');
  const editions = pages[0].editions.map((edition) => ({
    ...edition,
    order: licences.find((_, index) => includes(pages[index], edition.number))?.order,
  }));
  return { ...pages[0], editions, asset, owners, isLicensed: licences.length > 0 };
}

export const isOwner = ({ owners }: Series) => owners.includes(me.value?.id ?? '');
export const isNamedPublisher = ({ series }: Series) =>
  series.publishers.some(({ organisation }) => organisation === me.value?.id);
export const mayPublish = (found: Series) => may('publish') && (isOwner(found) || isNamedPublisher(found));

/** The reader's offices that can stop the asset's editions, spelled as the ledger's roles. */
export function officesOver({ asset }: Series): string[] {
  const roles = ['informatisation', 'secrecy', 'cyber-security'].map((name) => `${name}-authority`);
  return [...roles, `sector-authority/${asset.slice(6, 9)}`]
    .filter((role) => me.value?.roles.includes(role))
    .map((role) => role.split('/')[0].toUpperCase().replaceAll('-', '_'));
}
