<!-- The first rows and columns of a sample. The first row holds the headings. -->
<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../frame';

const ROWS_MAX = 20;
const COLUMNS_MAX = 12;
const LETTERS_MAX = 80;

const { rows } = defineProps<{ rows: string[][] }>();
const width = computed(() => rows.reduce((widest, row) => Math.max(widest, row.length), 0));
const short = (cell = '') => (cell.length > LETTERS_MAX ? `${cell.slice(0, LETTERS_MAX)}…` : cell);
const shown = computed(() =>
  rows
    .slice(0, ROWS_MAX + 1)
    .map((row) => Array.from({ length: Math.min(width.value, COLUMNS_MAX) }, (_, column) => short(row[column]))),
);
</script>

<template>
  <div class="scroll" tabindex="0" role="region" :aria-label="t('样例数据表', 'Table of the sample')">
    <table class="table" translate="no">
      <thead>
        <tr>
          <th v-for="(cell, column) in shown[0]" :key="column" scope="col">{{ cell }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, index) in shown.slice(1)" :key="index">
          <td v-for="(cell, column) in row" :key="column">{{ cell }}</td>
        </tr>
      </tbody>
    </table>
  </div>
  <p v-if="rows.length > ROWS_MAX + 1 || width > COLUMNS_MAX" class="muted">
    {{
      t(
        `最多显示前 ${ROWS_MAX} 行、前 ${COLUMNS_MAX} 列。`,
        `At most the first ${ROWS_MAX} rows and ${COLUMNS_MAX} columns are shown.`,
      )
    }}
  </p>
</template>

<style scoped>
td {
  white-space: nowrap;
  font-variant-numeric: tabular-nums;
}
</style>
