<!-- A company's month: its statement, the invoices that it owes and awaits, and the files for its accountant. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { go, link, me, NoticeBar, route, SignInPrompt, t, useAttempt } from '../../frame';
import { ElButton } from '../../frame/widgets';
import AccountStatement from '../../shared/books/AccountStatement.vue';
import MonthChoice from '../../shared/figures/MonthChoice.vue';
import { monthIn } from '../../shared/figures/period';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import '../../shared/forms/desk.css';
import InvoicesTab from './invoices/InvoicesTab.vue';

const month = computed(() => monthIn(route.query));
const tabs = computed(() => ({
  statement: t('对账单', 'Statement'),
  issue: t('应开发票', 'Invoices to issue'),
  received: t('应收发票', 'Invoices to receive'),
}));
const tab = computed(() => (Object.hasOwn(tabs.value, route.id) ? route.id : 'statement'));
/** The rate, in basis points, that the reader assumes for its income without a stated one. */
const vat = ref('');
const { busy, failure, attempt } = useAttempt();
const remarks = ref<string[]>();
watch([month, me], () => ([remarks.value, failure.value] = [undefined, '']));
watch(me, () => (vat.value = ''));

async function save() {
  remarks.value = undefined;
  const { saveMonth } = await import('./files/saving');
  remarks.value = await saveMonth(month.value, vat.value);
}
</script>

<template>
  <div>
    <div class="page-head">
      <h1>{{ t('账务', 'Books') }}</h1>
      <div v-if="me" class="row no-print">
        <MonthChoice :month="month" @choose="go('books', tab, { month: $event })" />
        <ElButton type="primary" :loading="busy" @click="attempt(save)">
          {{ t('保存当月账册', 'Save the month') }}
        </ElButton>
      </div>
    </div>
    <template v-if="me">
      <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
      <NoticeBar
        v-else-if="remarks"
        :title="t('已生成工作簿和打印页', 'The workbook and the printable page are ready')"
      >
        <p>{{ t('如浏览器询问，请允许下载多个文件。', 'If your browser asks, let it download both files.') }}</p>
        <p v-for="remark in remarks" :key="remark">{{ remark }}</p>
      </NoticeBar>
      <nav class="desk-tabs no-print" :aria-label="t('账务栏目', 'Sections of the books')">
        <a
          v-for="(title, id) in tabs"
          :key="id"
          :href="link('books', id, { month })"
          :aria-current="id === tab ? 'page' : undefined"
          >{{ title }}</a
        >
      </nav>
      <div v-if="tab === 'statement'" class="card"><AccountStatement :period="{ month }" /></div>
      <InvoicesTab v-else :key="tab + me.id" v-model:vat="vat" :month="month" :issues="tab === 'issue'" />
    </template>
    <SignInPrompt v-else />
    <ActionDialog />
  </div>
</template>
