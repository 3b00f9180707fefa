// Who delivers the signed-in seller's files, whether buyers can get one, and what the seller can change.
import { computed } from 'vue';
import { portal, status } from '../../frame';
import { isLoopback, loadHosts, loadPublished, loadReach, probeFile } from '../downloads/reach';
import type { Host, Reach, Service } from '../downloads/reach';
import { reachesSellers } from '../downloads/seller';
import type { Action } from '../forms/form';
import { myId } from '../records/records';
import { hostKeeper, loadStorage, type HostedStorage } from './host';
import { chooseHost, isRawPublicData, leaveHost } from './hosting';
import { localKeeper, startService } from './local';
import { moveService, setUpService } from './own-service';
import type { Keeper } from './upload';

const FIRST_SERVICE_RULES = 3;
const STARTING_TRIES = 20;
const STARTING_PAUSE_MS = 250;

export const hasServices = computed(() => (status.value?.rules ?? 1) >= FIRST_SERVICE_RULES);
export const canDeliver = computed(() => hasServices.value && reachesSellers.value);
/** The reader runs `sanquan console` itself, so its computer can keep files. */
export const isOwnConsole = computed(() => canDeliver.value && !portal.value);

/** A seller has its own `service`, or a `host` for some assets, or neither. */
export interface Arrangement {
  service?: Service;
  host?: string;
  hosted: string[];
}

export interface Delivery extends Arrangement {
  reach: Reach;
  keeper?: Keeper;
  storage?: HostedStorage;
  /** Those that could take the asset. */
  hosts: Host[];
  isRaw?: boolean;
  /** It has no price, so a host may have it with the owner's consent. */
  isProvided?: boolean;
}

export async function loadArrangement(): Promise<Arrangement> {
  const { service, host, hosted_assets: hosted = [], hosting } = await loadPublished(myId());
  // A host without a server for its own data is shown with the one that it runs for others.
  const isOwn = service && !host && service.tls_key !== hosting?.service.tls_key;
  return { service: isOwn ? service : undefined, host, hosted };
}

/** A seller that has a host can choose no second one. */
export const loadHostsFor = async ({ host }: Arrangement) =>
  (await loadHosts()).filter(({ organisation }) => !host || organisation === host);

/** Who takes the asset's files from this page, if anybody does. */
export async function findKeeper(asset: string, known?: Arrangement): Promise<Keeper | undefined> {
  if (!canDeliver.value) return undefined;
  const { service, host, hosted } = known ?? (await loadArrangement());
  if (host) return hosted.includes(asset) ? hostKeeper(host) : undefined;
  return service && isOwnConsole.value && (await startService().catch(() => false)) ? localKeeper : undefined;
}

/** Gives this computer's service time to start. False if it is known not to answer. */
async function awaitStart({ address }: Service, asset: string): Promise<boolean> {
  const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
  // Only a loopback address fails at once. Another one could take a long time for each try.
  if (!isLoopback(address)) return pause(4 * STARTING_PAUSE_MS).then(() => true);
  for (let tries = 0; tries < STARTING_TRIES; tries++) {
    if ((await probeFile(myId(), asset)) !== 'down') return true;
    await pause(STARTING_PAUSE_MS);
  }
  return false;
}

export async function loadDelivery(asset: string, content: string, isProvided = false): Promise<Delivery> {
  const isOffered = canDeliver.value;
  const arrangement = await loadArrangement();
  const { service, host, hosted } = arrangement;
  const keeper = await findKeeper(asset, arrangement);
  if (host && hosted.includes(asset)) {
    const storage = keeper && (await loadStorage(host).catch(() => undefined));
    return { ...arrangement, keeper, storage, hosts: [], reach: await loadReach(myId(), asset, content) };
  }
  const hosts = isOffered ? await loadHostsFor(arrangement) : [];
  const isRaw =
    !isProvided && hosts.length > 0 && (await isRawPublicData(asset, hosts[0].organisation, Boolean(service)));
  const mayAnswer = service && (!keeper || (await awaitStart(service, asset)));
  const reach: Reach = mayAnswer ? await loadReach(myId(), asset, content) : { state: service ? 'down' : 'none' };
  return { ...arrangement, keeper, hosts: isRaw ? [] : hosts, isRaw, isProvided, reach };
}

export function deliveryActions(
  asset: string,
  { service, host, keeper, storage, hosts, isProvided }: Delivery,
): Action[] {
  return [
    keeper?.host ? leaveHost(storage, asset) : undefined,
    keeper && service && moveService(service),
    hosts.length > 0 && chooseHost(asset, hosts, Boolean(service), isProvided),
    isOwnConsole.value && !service && !host && setUpService(),
  ].filter((one) => !!one);
}
