// Keeps out the answers of nodes that lack blocks. Such a node would give a short statement, or deny a payment.
// Refusals carry no height, and a table's stamp is the end of its period. So we read a node's height from /v1/status.
import { check, SanquanError } from "../error.js";
import type * as api from "../generated/answers.js";

export type NodeHeights = Partial<api.NodeStatus>;

const CATCH_UP_MS = 3000;
const POLL_MS = 50;
const BLOCKS_BEHIND_MAX = 64;

/** Whether the answer may be a table that simply ends at the node's last block. */
export function isOpenTable(target: string): boolean {
  return /^\/v1\/(journal|deals|statement|books|reports|alerts|waiting)\b(?!.*[?&](to|at)=\d+(&|$))/.test(target);
}

const unavailable = (code: string, message: string) => new SanquanError(code, message, { status: 503 });

/** Belongs to one question. Once a node has pruned the answer, another one counts only if it has reached that node's height. */
export class LagGuard {
  /** The first node that has pruned it. */
  pruned?: string;
  private floor?: number;
  private deadline = 0;

  constructor(private readonly loadStatus: (node: string) => Promise<NodeHeights>) {}

  async notePruned(node: string): Promise<void> {
    this.pruned ??= node;
    const height = await this.loadHeight(node).catch(() => undefined);
    if (height !== undefined) this.floor = Math.max(this.floor ?? 0, height);
    this.deadline = Date.now() + CATCH_UP_MS;
  }

  /** Throws unless the node may be asked. A healthy node is often a block behind, so it gets a moment. */
  async admit(node: string): Promise<void> {
    const { pruned, floor } = this;
    if (!pruned) return;
    if (floor === undefined)
      throw unavailable("HISTORY_PRUNED", `${pruned} has pruned this and states no height; repeat the call`);
    for (let height = await this.loadHeight(node); height < floor; height = await this.loadHeight(node)) {
      const message = `${node} has only reached block ${height} of ${floor}, and other nodes have pruned the answer`;
      if (Date.now() >= this.deadline) throw unavailable("HISTORY_PRUNED", `${message}; run \`sanquan doctor\``);
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  }

  /** Throws NODE_BEHIND if the node knows that it is far behind. Released nodes answer without saying so. */
  async checkCurrent(node: string): Promise<void> {
    const behind = Number((await this.loadStatus(node).catch(() => undefined))?.health?.blocks_behind);
    if (behind > BLOCKS_BEHIND_MAX)
      throw unavailable("NODE_BEHIND", `${node} is ${behind} blocks behind; run \`sanquan doctor\``);
  }

  private async loadHeight(node: string): Promise<number> {
    const { height = "" } = await this.loadStatus(node);
    check(/^\d{1,15}$/.test(height), "BAD_ANSWER", `${node} states no height`);
    return Number(height);
  }
}

/** Turns HISTORY_PRUNED into HISTORY_LOST if a node has said so. Nodes keep the older code for released clients. */
export function nameLoss(final: SanquanError, heard: Iterable<SanquanError>): SanquanError {
  const problem = [...heard].find((error) => error.problem && "history_lost" in error.problem)?.problem;
  if (final.code !== "HISTORY_PRUNED" || !problem) return final;
  return new SanquanError("HISTORY_LOST", String(problem.detail).replace(/^HISTORY_LOST: /, ""), {
    status: 410,
    problem,
  });
}
