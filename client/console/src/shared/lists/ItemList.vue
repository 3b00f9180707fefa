<!-- A list of cards, drawn a screenful at a time because each card looks up names. -->
<script setup lang="ts" generic="T">
import { count, t } from '../../frame';
import { RECORDS_MAX } from '../records/records';
import SomeOf from './SomeOf.vue';

/** `loaded` counts the records before any filter. */
const { loaded = 0 } = defineProps<{ items: T[]; empty: string; loaded?: number }>();
</script>

<template>
  <SomeOf v-if="items.length" v-slot="{ shown }" :items="items">
    <ul class="ui-list">
      <li v-for="(item, index) in shown" :key="index" class="card ui-item"><slot :item="item" /></li>
    </ul>
  </SomeOf>
  <p v-else class="card ui-empty">{{ empty }}</p>
  <p v-if="loaded >= RECORDS_MAX" class="muted">
    {{
      t(
        `仅读取了前 ${count(loaded)} 条记录，其余请按编号搜索。`,
        `Only the first ${count(loaded)} records were read. Search for others by their id.`,
      )
    }}
  </p>
</template>
