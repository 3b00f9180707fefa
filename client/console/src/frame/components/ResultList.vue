<!-- What the rules said of each operation, or with `refusals` of the refused ones alone. -->
<script setup lang="ts">
import { computed, inject } from 'vue';
import { factFields, PROVEN_NAMES } from '../fields';
import { explain, t, word } from '../language';
import { actorsText } from '../rules';
import type { Fact, Receipt } from '../signing/transact';
import FieldList from './FieldList.vue';
import FormLinks from './FormLinks.vue';
import NoticeBar from './NoticeBar.vue';

const { receipt, refusals } = defineProps<{ receipt: Receipt; refusals?: boolean }>();
const proven = inject(PROVEN_NAMES, undefined);
const results = computed(() => {
  const all = receipt.results?.length ? receipt.results : [{ code: receipt.code }];
  return all.filter((result) => result && !(refusals && result.code === 'OK'));
});

/** Online, links replace the command, and a form's signers are put into words. */
function remedy(wouldPass: Fact[] = []) {
  const hasForm = wouldPass.some(({ name }) => name === 'form');
  const inWords = (fact: Fact) =>
    hasForm && fact.name === 'signers' ? { ...fact, value: actorsText(fact.value?.split(/[, ]+/)) } : fact;
  const shown = proven ? wouldPass : wouldPass.filter(({ name }) => !(hasForm && name === 'command')).map(inWords);
  return shown.length ? factFields(shown) : undefined;
}

function outcome(code: string): string {
  if (code !== 'OK') return `${t('被拒绝。', 'Refused. ')}${explain(code)} (${code})`;
  return receipt.code === 'OK'
    ? t('已生效', 'Done')
    : t('未生效，因为同一提交中的其他操作被拒绝', 'Not done, because another operation was refused');
}
</script>

<template>
  <NoticeBar
    v-for="(result, index) in results"
    :key="index"
    :kind="result.code === 'OK' && receipt.code === 'OK' ? 'info' : 'bad'"
    :title="[word(result.rule?.split('.').pop()), outcome(result.code)].filter(Boolean).join(' · ')"
  >
    <FieldList
      :fields="{ subject: result.subject, ...factFields(result.facts), would_pass: remedy(result.would_pass) }"
    />
    <FormLinks v-if="!proven && result.would_pass" :would-pass="result.would_pass" />
  </NoticeBar>
</template>
