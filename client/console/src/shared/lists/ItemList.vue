<!-- A list of cards, drawn a screenful at a time because each card looks up names. -->
<script setup lang="ts" generic="T">
import { ref } from 'vue';
import { count, t } from '../../frame';
import { ElButton } from '../../frame/widgets';
import { RECORDS_MAX } from '../records/records';

const STEP = 20;
/** `loaded` counts the records before any filter. */
const { loaded = 0 } = defineProps<{ items: T[]; empty: string; loaded?: number }>();
const shown = ref(STEP);
</script>

<template>
  <ul v-if="items.length" class="desk-list">
    <li v-for="(item, index) in items.slice(0, shown)" :key="index" class="card desk-item"><slot :item="item" /></li>
  </ul>
  <p v-else class="card desk-empty">{{ empty }}</p>
  <p v-if="items.length > shown">
    <ElButton @click="shown += STEP">{{
      t(`显示更多（共 ${count(items.length)} 项）`, `Show more (${count(items.length)} in all)`)
    }}</ElButton>
  </p>
  <p v-if="loaded >= RECORDS_MAX" class="muted">
    {{
      t(
        `仅读取了前 ${count(loaded)} 条记录，其余请按编号搜索。`,
        `Only the first ${count(loaded)} records were read. Search for others by their id.`,
      )
    }}
  </p>
</template>
