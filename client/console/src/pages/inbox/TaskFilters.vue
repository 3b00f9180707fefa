<!-- The search, the filters and the counts by kind above the tasks. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { count, t } from '../../frame';
import SectorChoice from '../../shared/lists/SectorChoice.vue';

export interface TaskFilter {
  q: string;
  kind: string;
  sector: string;
  late: boolean;
  order: 'asc' | 'desc';
}
export interface KindCount {
  kind: string;
  name: string;
  items: string;
  late: string;
}

const { counts } = defineProps<{ counts: KindCount[]; searches: boolean }>();
const filter = defineModel<TaskFilter>({ required: true });
const typed = ref(filter.value.q);
const sum = (name: 'items' | 'late') => count(counts.reduce((total, one) => total + Number(one[name]), 0));
const kinds = computed(() => [
  { kind: '', name: t('全部', 'All'), items: sum('items') },
  ...counts.map((one) => ({ kind: one.kind, name: one.name, items: count(one.items) })),
]);
const change = (changes: Partial<TaskFilter>) => (filter.value = { ...filter.value, ...changes });
const field = <Name extends keyof TaskFilter>(name: Name) =>
  computed({ get: () => filter.value[name], set: (value) => change({ [name]: value }) });
const [late, order] = [field('late'), field('order')];
</script>

<template>
  <form
    v-if="searches"
    class="ui-filters no-print"
    role="search"
    :aria-label="t('待办', 'Tasks')"
    @submit.prevent="change({ q: typed.trim(), kind: '' })"
  >
    <input
      v-model="typed"
      class="ui-input words"
      type="search"
      maxlength="100"
      :aria-label="t('搜索待办', 'Search the tasks')"
      :placeholder="t('名称、发布方或编号', 'Title, publisher or number')"
      @input="typed || change({ q: '' })"
    />
    <button class="button" type="submit">{{ t('查找', 'Find') }}</button>
    <SectorChoice :sector="filter.sector" @choose="change({ sector: $event })" />
    <select v-model="order" class="ui-input" :aria-label="t('排序', 'Order')">
      <option value="asc">{{ t('先到期的在前', 'Due first') }}</option>
      <option value="desc">{{ t('后到期的在前', 'Due last') }}</option>
    </select>
    <label
      ><input v-model="late" type="checkbox" />
      {{ t(`仅看逾期（${sum('late')}）`, `Overdue only (${sum('late')})`) }}</label
    >
  </form>
  <div class="chips no-print" role="group" :aria-label="t('类别', 'Kinds of task')">
    <button
      v-for="one in kinds"
      :key="one.kind"
      type="button"
      :aria-pressed="one.kind === filter.kind"
      @click="change({ kind: one.kind })"
    >
      {{ one.name }} <strong>{{ one.items }}</strong>
    </button>
  </div>
</template>

<style scoped>
.ui-filters {
  gap: 8px;
  margin-bottom: 0;
}
.words {
  flex: 1 1 14em;
}
</style>
