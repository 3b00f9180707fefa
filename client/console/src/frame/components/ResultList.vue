<!-- What the rules said of each operation, or with `refusals` of the refused ones alone. -->
<script setup lang="ts">
import { computed } from 'vue';
import { factFields } from '../fields';
import { explain, t, word } from '../language';
import type { Receipt } from '../signing/transact';
import FieldList from './FieldList.vue';
import NoticeBar from './NoticeBar.vue';

const { receipt, refusals } = defineProps<{ receipt: Receipt; refusals?: boolean }>();
const results = computed(() => {
  const all = receipt.results?.length ? receipt.results : [{ code: receipt.code }];
  return all.filter((result) => result && !(refusals && result.code === 'OK'));
});

function outcome(code: string): string {
  if (code !== 'OK') return `${t('被拒绝。', 'Refused. ')}${explain(code)} (${code})`;
  return receipt.code === 'OK' ? t('已生效', 'Done') : t('未生效，因为同一提交中的其他操作被拒绝', 'Not done, because another operation was refused');
}
</script>

<template>
  <NoticeBar v-for="(result, index) in results" :key="index" :kind="result.code === 'OK' && receipt.code === 'OK' ? 'info' : 'bad'"
             :title="[word(result.rule?.split('.').pop()), outcome(result.code)].filter(Boolean).join(' · ')">
    <FieldList :fields="{ subject: result.subject, ...factFields(result.facts), would_pass: result.would_pass?.length ? factFields(result.would_pass) : undefined }" />
  </NoticeBar>
</template>
