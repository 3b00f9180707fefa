<!-- A company's month: its statement, the invoices that it owes and awaits, and the files for its accountant. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { go, NoticeBar, route, t, useAttempt } from '../../../frame';
import { ElButton } from '../../../frame/widgets';
import MonthChoice from '../../../shared/figures/MonthChoice.vue';
import { monthIn } from '../../../shared/figures/period';
import InvoicesTab from './invoices/InvoicesTab.vue';
import StatementTab from './StatementTab.vue';

defineProps<{ tab: string }>();
const month = computed(() => monthIn(route.query));
/** The rate, in basis points, that the reader assumes for its income without a stated one. */
const vat = ref('');
const { busy, failure, attempt } = useAttempt();
const remarks = ref<string[]>();
watch(month, () => ([remarks.value, failure.value] = [undefined, '']));

async function save() {
  remarks.value = undefined;
  const { saveMonth } = await import('./files/saving');
  remarks.value = await saveMonth(month.value, vat.value);
}
</script>

<template>
  <div class="stack">
    <div class="page-head no-print">
      <MonthChoice :month="month" @choose="go('finance', tab, { month: $event })" />
      <ElButton type="primary" :loading="busy" @click="attempt(save)">{{
        t('保存当月账册', 'Save the month')
      }}</ElButton>
    </div>
    <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
    <NoticeBar v-else-if="remarks" :title="t('已生成工作簿和打印页', 'The workbook and the printable page are ready')">
      <p>{{ t('如浏览器询问，请允许下载多个文件。', 'If your browser asks, let it download both files.') }}</p>
      <p v-for="remark in remarks" :key="remark">{{ remark }}</p>
    </NoticeBar>
    <StatementTab v-if="tab === 'statement'" :key="month" :month="month" />
    <InvoicesTab v-else v-model:vat="vat" :month="month" :issues="tab === 'issue'" />
  </div>
</template>
