<!-- What waits for the signed-in organisation. The node searches, counts and pages, so no task is out of reach. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { count, hasRules4, language, me, t, type TablesOf } from '../../frame';
import ApplicationList from '../../shared/accounts/ApplicationList.vue';
import OfficeWork from '../../shared/accounts/OfficeWork.vue';
import RequestTask from '../../shared/accounts/RequestTask.vue';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import PagedList from '../../shared/lists/PagedList.vue';
import { usePages } from '../../shared/lists/paging';
import { bulkActions, isForBulk } from './actions/bulk';
import TariffCard from './TariffCard.vue';
import TaskFilters, { type KindCount, type TaskFilter } from './TaskFilters.vue';
import TaskRow from './TaskRow.vue';
import { isRequest, taskHeading, type Task } from './tasks';

const PAGE_TASKS = 50;
const filter = ref<TaskFilter>({ q: '', kind: '', sector: '', late: false, order: 'asc' });
const tasks = usePages(
  '/v1/waiting',
  () => ({ ...filter.value, lang: language.value }),
  (answer: TablesOf<[Task, KindCount]>) => answer.tables[0].rows,
  PAGE_TASKS,
);
const counts = computed(() => tasks.load.data?.answer?.tables[1].rows ?? []);
const isNarrowed = computed(() => Boolean(filter.value.q || filter.value.sector || filter.value.late));
const empty = computed(() => {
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
    else if (filter.value.kind) filter.value = { ...filter.value, kind: '' };
  },
);
</script>

<template>
  <div class="stack">
    <ApplicationList />
    <TaskFilters v-if="counts.length || isNarrowed" v-model="filter" :counts="counts" />
    <div class="card tasks" :aria-busy="tasks.load.loading">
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
    <OfficeWork />
    <TariffCard v-if="hasRules4() && me?.roles.includes('exchange')" />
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
</style>
