<!-- What this browser found in a form's file, before anything is signed or uploaded. -->
<script setup lang="ts">
import { count, NoticeBar, t } from '../../frame';
import ColumnTable from './ColumnTable.vue';
import { findingText, labelOf, notInspectedText, unreadText, type Column, type Inspection } from './result';

defineProps<{ result?: Inspection; findings: Column[]; advice: string; remarks: string[] }>();
</script>

<template>
  <div class="stack" data-test="chosen-file">
    <p v-if="!result" class="ui-hint" role="status">
      {{ t('正在本机检查文件…', 'Inspecting the file on this computer…') }}
    </p>
    <details v-else-if="result.inspected">
      <summary class="ui-hint">
        {{
          t(
            `已检查：${count(result.rows)} 行，${count(result.columns.length)} 列`,
            `Inspected. Rows: ${count(result.rows)}. Columns: ${count(result.columns.length)}.`,
          )
        }}
      </summary>
      <ColumnTable :result="result" />
    </details>
    <NoticeBar v-if="result && (!result.inspected || result.skipped_files)" kind="warn">
      <p v-if="!result.inspected">{{ notInspectedText(result) }}</p>
      <p v-if="result.skipped_files" translate="no">{{ unreadText(result) }}</p>
      <p>
        {{
          t(
            '命令 sanquan inspect 可在更多格式中查找个人标识。',
            'The command “sanquan inspect” searches more formats for identifiers of people.',
          )
        }}
      </p>
    </NoticeBar>
    <NoticeBar v-if="remarks.length" kind="warn">
      <p v-for="remark in remarks" :key="remark" translate="no">{{ remark }}</p>
    </NoticeBar>
    <NoticeBar
      v-if="findings.length"
      kind="bad"
      :title="t('该文件疑似含有个人信息', 'This file seems to identify people')"
    >
      <p v-for="column in findings" :key="labelOf(column)" translate="no">{{ findingText(column) }}</p>
      <p>{{ advice }}</p>
    </NoticeBar>
  </div>
</template>
