// Data that a page reads, with its progress and its error.
import { shallowReactive, watch, watchEffect } from 'vue';
import { revision, status } from './state';

export interface Load<T> {
  data: T | undefined;
  error: Error | undefined;
  loading: boolean;
  reload(): Promise<void>;
}

/** Runs `read` again when a ref changes that it used before its first await, and with `live` at new blocks. */
export function useLoad<T>(read: () => Promise<T>, { live = false } = {}): Load<T> {
  const load = shallowReactive<Load<T>>({ data: undefined, error: undefined, loading: true, reload: () => run(true) });
  let newest = 0;
  let missedBlock = false;

  async function run(sameQuestion: boolean) {
    const turn = ++newest;
    load.loading = true;
    missedBlock = false;
    let outcome;
    try {
      outcome = { data: await read(), error: undefined };
    } catch (error) {
      // A failed refresh keeps the page, but an old answer must not stand under a new question.
      outcome = sameQuestion ? { error } : { error, data: undefined };
    }
    if (turn !== newest) return;
    Object.assign(load, outcome, { loading: false });
    // The answer may be older than that block, and an idle ledger makes no other for a long time.
    if (missedBlock) void run(true);
  }

  watchEffect(() => void run(false));
  watch(revision, load.reload);
  if (live)
    watch(
      () => status.value?.height,
      () => (load.loading ? (missedBlock = true) : load.reload()),
    );
  return load;
}
