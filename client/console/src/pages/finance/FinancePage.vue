<!-- An organisation's money: its balance, its books and its invoices. A bank has its counter here too. -->
<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue';
import { link, me, PageTabs, revision, route, SignInPrompt, t } from '../../frame';
import { isOffice } from '../../frame/offices';
import DealList from '../../shared/accounts/DealList.vue';
import OfficeWork from '../../shared/accounts/OfficeWork.vue';
import WaitingRequests from '../../shared/accounts/WaitingRequests.vue';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import AccountView from './money/AccountView.vue';
import BookingList from './money/BookingList.vue';

// The balance need not wait for the readers of spreadsheets.
const MonthBooks = defineAsyncComponent(() => import('./books/MonthBooks.vue'));
const tabs = computed(() =>
  Object.entries({
    ...(isOffice('SETTLEMENT_BANK') && { counter: t('入金与出金', 'Counter') }),
    balance: t('余额', 'Balance'),
    statement: t('对账单', 'Statement'),
    issue: t('应开发票', 'Invoices to issue'),
    received: t('应收发票', 'Invoices to receive'),
  }).map(([id, title]) => ({ id, title, href: link('finance', id, { month: route.query.month }) })),
);
const tab = computed(() => (tabs.value.find(({ id }) => id === route.id) ?? tabs.value[0]).id);
</script>

<template>
  <div>
    <div class="page-head">
      <h1>{{ t('财务', 'Finance') }}</h1>
      <button v-if="me" class="button no-print" type="button" @click="revision++">{{ t('刷新', 'Refresh') }}</button>
    </div>
    <template v-if="me">
      <PageTabs :label="t('财务栏目', 'Sections of Finance')" :tabs="tabs" :current="tab" />
      <template v-if="tab === 'counter'">
        <OfficeWork />
        <WaitingRequests />
        <DealList />
        <BookingList />
      </template>
      <AccountView v-else-if="tab === 'balance'" />
      <MonthBooks v-else :tab="tab" />
    </template>
    <SignInPrompt v-else />
    <ActionDialog />
  </div>
</template>
