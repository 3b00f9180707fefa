// The ledger's time. Its rules judge deadlines by the time of a block, and this computer's clock may differ.
import { watch } from 'vue';
import { status } from './state';

let block = { timeMs: 0, seenAt: 0 };

/** An answer may come from a later block than the last status, and hold a deadline that this block has just set. */
export function noteBlock(timeMs?: string): void {
  if (Number(timeMs) > block.timeMs) block = { timeMs: Number(timeMs), seenAt: performance.now() };
}

// A status may also set the time back, so that one node's wrong answer does not last.
watch(
  () => status.value?.time_ms,
  (timeMs) => (block = { timeMs: Number(timeMs), seenAt: performance.now() }),
  { flush: 'sync' },
);

/** New deadlines count from here, as in `sanquan`: our own clock, or the last block's time if that is later. */
export const ledgerTime = () => Math.max(Date.now(), Number(status.value?.time_ms ?? 0));

/**
 * False without a deadline. An idle ledger makes few blocks, so the time since we saw the last one counts too.
 * A fast clock on this computer must not take away a step that the ledger still allows.
 */
export function hasPassed(deadlineMs?: string | number): boolean {
  const now = status.value ? block.timeMs + (performance.now() - block.seenAt) : Date.now();
  return Number(deadlineMs) > 0 && now >= Number(deadlineMs);
}
