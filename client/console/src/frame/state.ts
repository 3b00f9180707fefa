// What all pages know about the ledger and the reader.
import { ref, shallowRef } from 'vue';
import type { Text } from './language';

export interface NodeStatus {
  chain_id: string;
  hash: 'sha256' | 'sm3';
  suite?: 'standard' | 'sm';
  profile: 'demo' | 'production';
  name: string;
  role: 'validator' | 'audit';
  build: string;
  height: string;
  epoch: string;
  time_ms: string;
  state_root: string;
  peers_connected: number;
  diverged: boolean;
  divergence: string;
  halted: string;
  abstaining: string;
  rules?: number;
  device_fault?: string;
  health?: { table_alarm?: string; blocks_behind?: string };
  /** A `reason` says why the node cannot repair the file, and is empty while it tries. */
  data_check?: { damaged: { file: string; reason: string }[] };
  history?: { first_height: string; archive: boolean; lost_before?: string };
}

export interface Genesis {
  network: string;
  time_ms: string;
  heartbeat_ms: string;
  organisations: { id: string; name: Text; region?: string }[];
  roles: { organisation: string; role: string; sector?: string }[];
  sectors: { code: string; name: Text }[];
  regions: { code: string; level: string; name_zh: string }[];
  currencies: { code: string; exponent?: number; name: string }[];
}

export const status = shallowRef<NodeStatus>();
export const genesis = shallowRef<Genesis>();
export const me = shallowRef<{ id: string; roles: string[] }>();
/** Rises when pages should read again: after the reader's own transaction, and when a node returns. */
export const revision = ref(0);

/** Deposits, referrals, required sealing and the sale with delivery begin with rules version 4. */
export const hasRules4 = () => (status.value?.rules ?? 1) >= 4;
