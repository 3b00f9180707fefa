<!-- The report `targets` as a table, which takes little room on paper. -->
<script setup lang="ts">
import { count, t } from '../../frame';
import { rowsOf, type Sheet } from '../../shared/records/tables';

type Target = Record<'measure' | 'name' | 'name_zh' | 'reached' | 'target' | 'met', string>;
defineProps<{ report: Sheet }>();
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
      <tr v-for="row in rowsOf<Target>(report, 'targets')" :key="row.measure">
        <td>{{ t(row.name_zh, row.name) }}</td>
        <td class="num">{{ count(row.reached) }}</td>
        <td class="num">{{ row.target ? count(row.target) : '–' }}</td>
        <td class="num">
          <span v-if="row.target" class="badge" :class="row.met === 'yes' ? 'good' : 'warn'">{{
            row.met === 'yes' ? t('已达标', 'Met') : t('未达标', 'Not met')
          }}</span>
        </td>
      </tr>
    </tbody>
  </table>
</template>
