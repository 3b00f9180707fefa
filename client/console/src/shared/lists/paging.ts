// Reads a long list one screen at a time.
import { computed, reactive, ref, watch } from 'vue';
import { type Load, type Query, get, useLoad } from '../../frame';

// A filter can leave many of the node's pages empty. After this many, the reader decides whether to go on.
const REQUESTS_MAX = 20;

/** What PagedList needs. `cursors` leads from the first screen to the present one. */
export interface Turnable {
  cursors: string[];
  items: unknown[];
  load: Load<{ next?: string }>;
  turn(forwards: boolean): void;
}

/** Returns to the first screen whenever `query` changes. */
export function usePages<Answer, Item>(
  path: string,
  query: () => Query,
  itemsOf: (answer: Answer) => Item[],
  size: number,
  read: (path: string, query: Query) => Promise<Answer & { next_cursor?: string }> = get,
) {
  const cursors = ref<string[]>([]);
  watch(
    () => JSON.stringify(query()),
    () => (cursors.value = []),
    { flush: 'sync' },
  );
  const load = useLoad(async () => {
    const asked = query();
    const items: Item[] = [];
    let next = cursors.value.at(-1);
    let answer: (Answer & { next_cursor?: string }) | undefined;
    let first: Answer | undefined;
    for (let requests = 0; requests < REQUESTS_MAX && items.length < size; requests++) {
      answer = await read(path, { ...asked, limit: size, cursor: next });
      first ??= answer;
      items.push(...itemsOf(answer));
      next = answer.next_cursor;
      if (!next) break;
    }
    return { items, next, answer, first };
  });
  const turn = (forwards: boolean): void => {
    if (!load.loading)
      cursors.value = forwards ? [...cursors.value, load.data?.next ?? ''] : cursors.value.slice(0, -1);
  };
  return reactive({ load, cursors, turn, items: computed(() => (load.data?.items ?? []) as Item[]) });
}
