// Asks how the ledger and its nodes are, while somebody looks at the page. A hidden tab sends nothing.
import type { api } from '@sanquan/client';
import { computed, ref, shallowRef, watch } from 'vue';
import { isCatchingUp, judge, type Report } from './agreement';
import { portal, type Portal } from './portal';
import { genesis, revision, status, type NodeStatus } from './state';

const PERIOD_MS = 4000;
const reports = shallowRef<Report[]>([]);
/** The nodes that `sanquan console` forwards to. A node that serves the console speaks for itself alone. */
export const forwarded = shallowRef<string[]>();
export const lost = ref(false);
export const nodes = computed(() =>
  reports.value.map((report) => ({ ...report, verdict: judge(report, reports.value) })),
);

/** An anonymous read, of one node if it is named. Without a name, it leaves the forwarder time to fail over. */
export function ask(path: string, node?: string): Promise<Response | undefined> {
  const signal = AbortSignal.timeout(node ? PERIOD_MS : 4 * PERIOD_MS);
  return fetch(path, { headers: node ? { 'X-Sanquan-Node': node } : {}, cache: 'no-store', signal }).catch(
    () => undefined,
  );
}

async function read<T>(path: string, node?: string): Promise<T | undefined> {
  const answer = await ask(path, node);
  return answer?.ok ? answer.json().catch(() => undefined) : undefined;
}

let isDescribed = false;

/** Learns whether a node, `sanquan console` or a portal serves this page. A busy server is asked again at the next poll. */
export async function describeServer(): Promise<void> {
  if (isDescribed) return;
  const answer = await ask('/console/nodes.json');
  const about: { nodes?: string[]; portal?: Portal } | undefined = await answer?.json().catch(() => undefined);
  isDescribed = answer?.status === 404 || about?.nodes !== undefined;
  forwarded.value = about?.nodes;
  portal.value = about?.portal;
}

async function poll() {
  const [own, first] = await Promise.all([
    read<NodeStatus>('/v1/status'),
    genesis.value ? undefined : read<api.GenesisAnswer>('/v1/genesis'),
    describeServer(),
  ]);
  genesis.value ??= first?.genesis;
  status.value = own ?? status.value;
  lost.value = !own;
  const names = forwarded.value ?? (status.value ? [status.value.name] : []);
  const report = async (name: string) => ({
    name,
    status: forwarded.value ? await read<NodeStatus>('/v1/status', name) : own,
  });
  reports.value = await Promise.all(names.map(report));
}

export async function followLedger(): Promise<never> {
  watch(
    () => lost.value || isCatchingUp(status.value),
    (isTroubled) => isTroubled || revision.value++,
  );
  for (;;) {
    await poll();
    await new Promise((resume) => setTimeout(resume, PERIOD_MS));
    if (document.hidden)
      await new Promise((resume) => document.addEventListener('visibilitychange', resume, { once: true }));
  }
}
