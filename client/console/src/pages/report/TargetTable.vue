<!-- The report `targets` as a table, which takes little room on paper. -->
<script setup lang="ts">
import { computed } from 'vue';
import { count, t } from '../../frame';
import { rowsOf, type Sheet } from '../../shared/records/tables';

type Target = Record<'measure' | 'name' | 'name_zh' | 'reached' | 'target' | 'met', string>;
const { report } = defineProps<{ report: Sheet }>();
const rows = computed(() => rowsOf<Target>(report, 'targets'));
</script>

<template>
  <table class="table">
    <thead>
      <tr>
        <th>{{ t('指标', 'Measure') }}</th>
        <th class="num">{{ t('实际值', 'Reached') }}</th>
        <th class="num">{{ t('目标', 'Target') }}</th>
        <th class="num">{{ t('结果', 'Result') }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="row in rows.filter(({ target }) => target)" :key="row.measure">
        <td>{{ t(row.name_zh, row.name) }}</td>
        <td class="num">{{ count(row.reached) }}</td>
        <td class="num">{{ count(row.target) }}</td>
        <td class="num">
          <span class="badge" :class="row.met === 'yes' ? 'good' : 'warn'">{{
            row.met === 'yes' ? t('已达标', 'Met') : t('未达标', 'Not met')
          }}</span>
        </td>
      </tr>
    </tbody>
  </table>
  <dl class="counts">
    <div v-for="row in rows.filter(({ target }) => !target)" :key="row.measure">
      <dt>{{ t(row.name_zh, row.name) }}</dt>
      <dd>{{ count(row.reached) }}</dd>
    </div>
  </dl>
</template>

<style scoped>
.counts {
  margin: 8px 12px 0;
  columns: 2 260px;
  column-gap: 32px;
}
.counts div {
  display: flex;
  justify-content: space-between;
  gap: 12px;
  break-inside: avoid;
}
.counts dd {
  margin: 0;
  font-variant-numeric: tabular-nums;
}
@media print {
  .counts {
    font-size: 11px;
  }
}
</style>
