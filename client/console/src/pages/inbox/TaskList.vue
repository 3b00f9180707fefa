<!-- What waits for the signed-in organisation. The node searches, counts and pages, so no task is out of reach. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { count, language, NoticeBar, route, t, useLoad } from '../../frame';
import RequestTask from '../../shared/accounts/RequestTask.vue';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import PagedList from '../../shared/lists/PagedList.vue';
import { usePages } from '../../shared/lists/paging';
import { errandTitle, errandWords, isErrand, loadErrands } from '../../shared/notices/errands';
import { counted } from '../../shared/notices/waiting';
import { bulkActions, isForBulk } from './actions/bulk';
import ErrandRow from './ErrandRow.vue';
import { loadTaskPage, type TaskPage } from './task-page';
import TaskFilters, { type KindCount, type TaskFilter } from './TaskFilters.vue';
import TaskRow from './TaskRow.vue';
import { isRequest, kindName, taskHeading } from './tasks';

const PAGE_TASKS = 50;
/** So few tasks need no search. */
const FEW_TASKS = 5;
const addressed = (): TaskFilter => ({ q: '', kind: route.query.kind ?? '', sector: '', late: false, order: 'asc' });
const filter = ref(addressed());
watch(
  () => route.query,
  () => (filter.value = addressed()),
);
const isErrandKind = computed(() => isErrand(filter.value.kind));
const tasks = usePages(
  '/v1/waiting',
  () => ({ ...filter.value, kind: isErrandKind.value ? '' : filter.value.kind, lang: language.value }),
  (answer: TaskPage) => answer.tables[0].rows,
  PAGE_TASKS,
  loadTaskPage,
);
const atPortal = useLoad(loadErrands);
// An errand has neither a sector nor a deadline.
const matching = computed(() => {
  const { q, sector, late } = filter.value;
  const all = sector || late ? [] : (atPortal.data?.errands ?? []);
  return all.filter((one) => `${errandTitle(one)} ${one.party}`.toLowerCase().includes(q.toLowerCase()));
});
const errands = computed(() =>
  tasks.cursors.length ? [] : matching.value.filter(({ kind }) => ['', kind].includes(filter.value.kind)),
);
const counts = computed((): KindCount[] => [
  ...[...new Set(matching.value.map(({ kind }) => kind))].map((kind) => ({
    kind,
    name: errandWords(kind).name,
    items: String(matching.value.filter((one) => one.kind === kind).length),
    late: '0',
  })),
  ...(tasks.load.data?.answer?.tables[1].rows ?? []).map((one) => ({ ...one, name: kindName(one) })),
]);
const total = computed(() => counts.value.reduce((sum, { items }) => sum + Number(items), 0));
const wasLong = ref(false);
watch(total, (number) => (wasLong.value ||= number > FEW_TASKS));
const showsTasks = computed(
  () => !isErrandKind.value && Boolean(!errands.value.length || tasks.items.length || tasks.load.error),
);
const isNarrowed = computed(() => Boolean(filter.value.q || filter.value.sector || filter.value.late));
const empty = computed(() => {
  if (!atPortal.data) return t('正在读取…', 'Loading…');
  if (atPortal.data.failure) return t('账本上没有待办事项。', 'Nothing waits on the ledger.');
  if (isNarrowed.value) return t('没有符合条件的待办事项。', 'No task matches.');
  return t('暂无待办事项。', 'Nothing is waiting for you.');
});

// Only tasks on the screen count as selected, so nobody decides what they cannot see.
const ticked = ref<string[]>([]);
const selectable = computed(() => tasks.items.filter(isForBulk));
const selected = computed(() => selectable.value.filter(({ id }) => ticked.value.includes(id)));
const isAllTicked = computed({
  get: () => selected.value.length === selectable.value.length,
  set: (all) => (ticked.value = all ? selectable.value.map(({ id }) => id) : []),
});

// Finishing the last task of a kind or of a page must not hide the others.
watch(
  () => tasks.load.data,
  (page) => {
    if (!page || page.items.length) return;
    if (tasks.cursors.length) tasks.cursors = [];
    else if (filter.value.kind && !isErrandKind.value) filter.value = { ...filter.value, kind: '' };
  },
);
watch(errands, ({ length }) => {
  if (!length && isErrandKind.value) filter.value = { ...filter.value, kind: '' };
});
watch(counted, (number) => {
  if (number !== total.value && !isNarrowed.value) void Promise.all([tasks.load.reload(), atPortal.reload()]);
});
</script>

<template>
  <div class="stack">
    <NoticeBar
      v-if="atPortal.data?.failure"
      kind="bad"
      :title="t('未能读取部分申请、材料或预警', 'Some applications, papers or alerts could not be read')"
      >{{ atPortal.data.failure }}</NoticeBar
    >
    <TaskFilters
      v-if="counts.length || isNarrowed"
      v-model="filter"
      :key="route.query.kind"
      :counts="counts"
      :searches="wasLong"
    />
    <div v-if="errands.length" class="card tasks" data-test="applications">
      <ul>
        <li v-for="errand in errands" :key="errand.id" data-test="task">
          <div class="task"><ErrandRow :errand="errand" /></div>
        </li>
      </ul>
    </div>
    <div v-if="showsTasks" class="card tasks" :aria-busy="tasks.load.loading">
      <PagedList :of="tasks" :empty="empty">
        <div v-if="selectable.length" class="bulk no-print">
          <label><input v-model="isAllTicked" type="checkbox" /> {{ t('全选本页', 'Select this page') }}</label>
          <span class="muted" role="status">{{
            selected.length ? t(`已选 ${count(selected.length)} 项`, `${count(selected.length)} selected`) : ''
          }}</span>
          <ActionButtons v-if="selected.length" :actions="bulkActions(selected)" />
        </div>
        <ul>
          <li v-for="task in tasks.items" :key="task.id" data-test="task">
            <input
              v-if="isForBulk(task)"
              v-model="ticked"
              type="checkbox"
              :value="task.id"
              :aria-label="t('选择：', 'Select: ') + taskHeading(task).words"
            />
            <div v-if="isRequest(task)" class="request"><RequestTask :id="task.subject" /></div>
            <div v-else class="task"><TaskRow :task="task" /></div>
          </li>
        </ul>
      </PagedList>
    </div>
  </div>
</template>

<style scoped>
.tasks {
  padding-block: 8px;
}
.tasks[aria-busy='true'] {
  cursor: progress;
}
.tasks[aria-busy='true'] ul {
  filter: grayscale(1);
}
.tasks > :deep(p) {
  padding: 28px 0;
  text-align: center;
}
.bulk {
  position: sticky;
  top: 0;
  z-index: 1;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 16px;
  min-height: 49px;
  padding: 8px 0;
  border-bottom: 1px solid var(--line);
  background: #fff;
}
ul {
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  display: flex;
  align-items: baseline;
  gap: 10px;
  padding: 12px 0;
  overflow-wrap: anywhere;
}
li + li {
  border-top: 1px solid var(--line);
}
.request {
  flex: 1;
  min-width: 0;
}
.task {
  display: flex;
  flex: 1;
  flex-wrap: wrap;
  align-items: start;
  gap: 8px 24px;
  min-width: 0;
}
.task > :deep(.about) {
  flex: 1 1 22em;
  min-width: 0;
}
.task > :deep(.about h2) {
  margin: 0;
  font-size: 1rem;
}
.task > :deep(.about > p) {
  margin: 2px 0 0;
}
.task > :deep(.about > .notice) {
  margin-top: 10px;
}
</style>
