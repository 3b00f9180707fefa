// Judges each node by what all nodes report.
import type { NodeStatus } from './state';

export type Verdict = 'agrees' | 'disagrees' | 'halted' | 'behind' | 'silent';
export interface Report {
  name: string;
  status?: NodeStatus;
}

const LAG_BLOCKS_MAX = 20;
const BLOCKS_BEHIND_MAX = 64; // Beyond this, a node refuses its tables with NODE_BEHIND.

/** By the node's own word, which is all that a page has when that node serves it. */
export const isCatchingUp = (status?: NodeStatus) => Number(status?.health?.blocks_behind) > BLOCKS_BEHIND_MAX;

/** A node checks each certified root itself, so it can differ unnoticed only at its newest height. */
export function judge({ status }: Report, reports: Report[]): Verdict {
  if (!status) return 'silent';
  if (status.halted) return 'halted';
  const sound = reports.flatMap((other) => (other.status && !other.status.diverged ? [other.status] : []));
  const level = sound.filter((other) => other.height === status.height);
  const alike = level.filter((other) => other.state_root === status.state_root);
  if (status.diverged || alike.length * 2 <= level.length) return 'disagrees';
  const ahead = sound.filter((other) => Number(other.height) - Number(status.height) > LAG_BLOCKS_MAX);
  return isCatchingUp(status) || ahead.length * 2 >= sound.length ? 'behind' : 'agrees';
}

export const quorumOf = (validators: number) => validators - Math.floor((validators - 1) / 3);
