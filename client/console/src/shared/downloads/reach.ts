// Where a seller's files come from, and whether a buyer could get one now.
import type { api } from '@sanquan/client';
import { get, getAll, hasRules4, portal, Problem } from '../../frame';
import { askSeller, reachesSellers } from './seller';

const HOSTS_MAX = 20;
const FILE_LACKING = ['FILE_NOT_SERVED', 'FILE_CHANGED', 'EDITION_NOT_SERVED', 'NOT_HOSTED'];

export type Service = Pick<api.ServiceRecord, 'address' | 'tls_key'>;

/** A seller has one address: that of its own server, or that of its `host`. */
export type Published = api.ServiceAnswer;

export type Host = api.Host;

export interface Reach {
  /** `local` is a loopback address of the seller's own, and `nearby` one of its host that answers this server. */
  state: 'none' | 'unknown' | 'down' | 'no-file' | 'local' | 'nearby' | 'ready';
  address?: string;
  host?: string;
}

export const loadPublished = (seller: string) => get<Published>(`/v1/services/${encodeURIComponent(seller)}`);

/** Those who offer to deliver for others. This portal's own host comes first. */
export async function loadHosts(): Promise<Host[]> {
  const hosts = hasRules4()
    ? await getAll('/v1/hosts', (page: api.HostPage) => page.hosts, { limit: HOSTS_MAX }, HOSTS_MAX)
    : [];
  const isOurs = ({ organisation }: Host) => Number(organisation === portal.value?.host);
  return hosts.sort((a, b) => isOurs(b) - isOurs(a));
}

/** Whether HOST:PORT names whichever computer reads it. The browser's parser knows all spellings of an IP address. */
export function isLoopback(address: string): boolean {
  try {
    const { hostname } = new URL(`https://${address}`);
    return /^((127|0)(\.\d+){3}|(.+\.)?localhost\.?|\[::(1|ffff:7f\w\w:\w+)?\])$/.test(hostname);
  } catch {
    return false;
  }
}

/** Asks the service by its published address, as a buyer would. */
export async function probeFile(seller: string, asset: string, content?: string) {
  try {
    await (await askSeller(seller, `/readyz?asset=${asset}${content ? `&content=${content}` : ''}`)).body?.cancel();
    return 'ready';
  } catch (error) {
    return error instanceof Problem && FILE_LACKING.includes(error.code) ? 'no-file' : 'down';
  }
}

export async function loadReach(seller: string, asset: string, content?: string): Promise<Reach> {
  const canAsk = reachesSellers.value;
  const { service, host } = await loadPublished(seller);
  if (!service) return { state: 'none', host };
  const { address } = service;
  const state = canAsk ? await probeFile(seller, asset, content) : 'unknown';
  if (!isLoopback(address) || state === 'no-file') return { state, address, host };
  return { state: host ? (state === 'ready' ? 'nearby' : state) : 'local', address, host };
}
