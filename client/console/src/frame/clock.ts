// The ledger's time. Its rules judge deadlines by the time of a block, and this computer's clock may differ.
import { watch } from 'vue';
import { status } from './state';

let blockSeenAt = 0;
watch(
  () => status.value?.time_ms,
  () => (blockSeenAt = performance.now()),
  { flush: 'sync' },
);

/** New deadlines count from here, as in `sanquan`: our own clock, or the last block's time if that is later. */
export const ledgerTime = () => Math.max(Date.now(), Number(status.value?.time_ms ?? 0));

/**
 * False without a deadline. An idle ledger makes few blocks, so the time since we saw the last one counts too.
 * A fast clock on this computer must not take away a step that the ledger still allows.
 */
export function hasPassed(deadlineMs?: string | number): boolean {
  const now = status.value ? Number(status.value.time_ms) + performance.now() - blockSeenAt : Date.now();
  return Number(deadlineMs) > 0 && now > Number(deadlineMs);
}
