<!-- Asks for the files that a spreadsheet names, and for the columns that say how they are provided. -->
<script setup lang="ts">
import { count, FileDrop, t } from '../../../frame';
import type { Table } from '../../../shared/sheets/columns';
import { columnsFor, PROVISION_HEADINGS, type Supplies } from './provided-rows';

defineProps<{ table: Table; entrusts: boolean }>();
const columns = defineModel<Supplies['columns']>('columns', { required: true });
const files = defineModel<File[]>('files', { required: true });
const add = (chosen: File[]) =>
  (files.value = [...new Map([...files.value, ...chosen].map((file) => [file.name, file])).values()]);
</script>

<template>
  <h3>{{ t('数据文件', 'The files') }}</h3>
  <div class="ui-form">
    <label v-for="column in columnsFor(entrusts)" :key="column"
      >{{ t(PROVISION_HEADINGS[column][0], PROVISION_HEADINGS[column][1]) }}
      <select v-model="columns[column]" class="input">
        <option :value="-1">–</option>
        <option v-for="(heading, index) in table.headings" :key="index" :value="index" translate="no">
          {{ heading || index + 1 }}
        </option>
      </select>
    </label>
    <div class="wide">
      <FileDrop multiple :label="t('选择表中列出的全部文件', 'Choose all files that the rows name')" @files="add">{{
        t(`已选 ${count(files.length)} 个文件`, `Files chosen: ${count(files.length)}`)
      }}</FileDrop>
    </div>
  </div>
</template>
