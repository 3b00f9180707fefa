<!-- What the rules said of each operation, or with `refusals` of the refused ones alone. The slot names an operation. -->
<script setup lang="ts">
import { computed } from 'vue';
import { explain, t, word } from '../language';
import type { Receipt } from '../signing/transact';
import NoticeBar from './NoticeBar.vue';
import ResultFacts from './ResultFacts.vue';

const {
  receipt,
  refusals,
  kind = 'bad',
} = defineProps<{ receipt: Receipt; refusals?: boolean; kind?: 'bad' | 'warn' }>();
const results = computed(() => {
  const all: Receipt['results'] = receipt.results?.length
    ? receipt.results
    : [{ code: receipt.code, rule: '', subject: '' }];
  return [...all.entries()].filter(([, result]) => result && !(refusals && result.code === 'OK'));
});

function outcome({ code, rule }: Receipt['results'][number]): string {
  if (refusals) return explain(code);
  const done =
    receipt.code === 'OK'
      ? t('已生效', 'Done')
      : t('未生效，因为同一提交中的其他操作被拒绝', 'Not done, because another operation was refused');
  const verdict = code === 'OK' ? done : t('被拒绝。', 'Refused. ') + explain(code);
  return [word(rule?.split('.').pop()), verdict].filter(Boolean).join(' · ');
}
</script>

<template>
  <NoticeBar
    v-for="[index, result] in results"
    :key="index"
    :kind="result.code === 'OK' && receipt.code === 'OK' ? 'info' : kind"
    :title="outcome(result)"
  >
    <slot :index="index" />
    <ResultFacts :result="result" />
  </NoticeBar>
</template>
