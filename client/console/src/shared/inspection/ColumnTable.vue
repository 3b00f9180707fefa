<!-- The columns of an inspection, with their gaps, their identifiers and what the seller says about them. -->
<script setup lang="ts">
import { count, t, visible } from '../../frame';
import { explanationOf, identifiersText, labelOf, typeText } from './result';
import type { Column, Explanations, Inspection } from './result';

const { result } = defineProps<{ result: Inspection; explanations?: Explanations }>();

function gapsText({ empty, sheet }: Column): string {
  const rows = result.sheets?.find(({ name }) => name === sheet)?.rows ?? result.rows;
  if (!empty || !rows) return count(empty);
  const share = Math.floor((100 * empty) / rows) || '<1';
  return t(`${count(empty)}（${share}%）`, `${count(empty)} (${share}%)`);
}
</script>

<template>
  <div class="scroll" tabindex="0" role="group" :aria-label="t('各列情况', 'Table of columns')">
    <table class="table">
      <thead>
        <tr>
          <th scope="col">{{ t('列', 'Column') }}</th>
          <th scope="col">{{ t('类型', 'Type') }}</th>
          <th scope="col" class="num">{{ t('空值', 'Empty') }}</th>
          <th v-if="result.identifiers" scope="col">{{ t('个人标识', 'Identifiers') }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(column, index) in result.columns" :key="index">
          <td translate="no">
            <bdi>{{ visible(labelOf(column)) }}</bdi>
            <div v-if="column.description" class="muted">{{ visible(column.description) }}</div>
          </td>
          <td>{{ typeText(column.type) }}</td>
          <td class="num">{{ gapsText(column) }}</td>
          <td v-if="result.identifiers">
            <span
              v-if="column.identifiers"
              class="badge"
              :class="explanationOf(column, explanations) ? 'warn' : 'bad'"
              >{{ identifiersText(column) }}</span
            >
            <div v-if="explanationOf(column, explanations)" class="muted">
              {{ t('卖方说明：', 'The seller says: ')
              }}<bdi translate="no">{{ visible(explanationOf(column, explanations)) }}</bdi>
            </div>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.scroll {
  max-height: 32em;
}
.badge {
  white-space: normal;
}
@media print {
  .scroll {
    max-height: none;
  }
}
</style>
