// Whether buyers can get a file from the signed-in seller, and the operations that set its service up.
import type { wire } from '@sanquan/client';
import { computed } from 'vue';
import { get, Problem, status, t } from '../../frame';
import { askSeller, reachesSellers } from '../downloads/seller';
import type { Field } from '../forms/form';
import { myId } from '../records/records';
import { makeServiceKeys, startService } from './local';

const FIRST_SERVICE_RULES = 3;
const STARTING_TRIES = 20;
const STARTING_PAUSE_MS = 250;

export const hasServices = computed(() => (status.value?.rules ?? 1) >= FIRST_SERVICE_RULES);
export const canDeliver = computed(() => hasServices.value && reachesSellers.value);

export interface Service {
  address: string;
  tls_key: string;
}

export interface Delivery {
  service?: Service;
  /** The service belongs to this computer. */
  isHere?: boolean;
  state: 'none' | 'unknown' | 'down' | 'no-file' | 'ready';
}

export const loadService = async () =>
  (await get<{ service: Service | null }>(`/v1/services/${myId()}`)).service ?? undefined;

export const isLoopback = (address: string) => /^(127\.|localhost:|\[::1\])/.test(address);

/** Asks the service by its published address, as a buyer would. */
async function probe(asset: string, content: string, tries: number): Promise<Delivery['state']> {
  try {
    await (await askSeller(myId(), `/readyz?asset=${asset}&content=${content}`)).text();
    return 'ready';
  } catch (error) {
    if (error instanceof Problem && ['FILE_NOT_SERVED', 'FILE_CHANGED', 'EDITION_NOT_SERVED'].includes(error.code))
      return 'no-file';
    if (tries <= 1) return 'down';
    await new Promise((resolve) => setTimeout(resolve, STARTING_PAUSE_MS));
    return probe(asset, content, tries - 1);
  }
}

export async function loadDelivery(asset: string, content: string): Promise<Delivery> {
  const isReachable = reachesSellers.value;
  const service = await loadService();
  if (!service || !isReachable) return { service, state: service ? 'unknown' : 'none' };
  const isHere = await startService().catch(() => false);
  // Only a loopback address fails at once. Another one could take a long time for each try.
  const tries = isHere && isLoopback(service.address) ? STARTING_TRIES : 1;
  if (isHere && tries === 1) await new Promise((resolve) => setTimeout(resolve, 4 * STARTING_PAUSE_MS));
  return { service, isHere, state: await probe(asset, content, tries) };
}

export const addressField = (): Field => ({
  name: 'address',
  label: t('本机的对外地址', 'This computer’s address for buyers'),
  optional: true,
  hint: t(
    '主机名和端口，请向网络管理员索取。留空则只有本机上的买方能够下载。',
    'A host and a port, such as data.example.org:8443. Without it, only buyers on this computer can download.',
  ),
  check: (answer) =>
    !/^([\w.-]+|\[[\da-f:]+\]):[1-9]\d{0,4}$/i.test(answer) &&
    t('请写作“主机名:端口”。', 'Write the host, a colon and the port.'),
});

/** The key can sign nothing but deliveries. Its secret stays with the console. */
export async function loadPublication(): Promise<(address?: string) => wire.Operation[]> {
  const { key, tls_key, address: local } = await makeServiceKeys();
  return (address) => [{ add_delivery_key: { key } }, { publish_service: { address: address || local, tls_key } }];
}
