<!-- What the organisation has bought, with its orders, licences and negotiations. Only the open tab asks the node. -->
<script setup lang="ts">
import { computed } from 'vue';
import { hasRules4, hasRules6, link, me, PageTabs, revision, route, SignInPrompt, t } from '../../frame';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import NegotiationList from '../../shared/listings/NegotiationList.vue';
import OrderList from '../../shared/orders/OrderList.vue';
import HoldingsTab from './HoldingsTab.vue';
import LicencesTab from './LicencesTab.vue';
import ReceivedTab from './ReceivedTab.vue';

// An exchange comes here for the orders of its members.
const isExchange = computed(() => me.value?.roles.includes('exchange'));
const tabs = computed(() => {
  const holdings = hasRules4() ? [{ id: 'holdings', title: t('已购数据', 'Holdings') }] : [];
  const orders = { id: 'orders', title: t('订单', 'Orders') };
  return [
    ...(isExchange.value ? [orders, ...holdings] : [...holdings, orders]),
    { id: 'licences', title: t('授权', 'Licences') },
    { id: 'offers', title: t('议价', 'Negotiations') },
    ...(hasRules6() ? [{ id: 'applications', title: t('申请与共享', 'Applications and shared data') }] : []),
  ].map((tab) => ({ ...tab, href: link('purchases', tab.id) }));
});
const current = computed(() => (tabs.value.find(({ id }) => id === route.id) ?? tabs.value[0]).id);
const sides = computed(() => [
  { id: undefined, title: t('全部', 'All') },
  { id: 'buyer' as const, title: t('买入', 'Bought') },
  { id: 'seller' as const, title: t('卖出', 'Sold') },
]);
const side = computed(() => sides.value.find(({ id }) => id === route.query.side)?.id);
const refresh = () => revision.value++;
</script>

<template>
  <div>
    <div class="page-head">
      <h1>{{ isExchange ? t('订单', 'Orders') : t('采购', 'Purchases') }}</h1>
      <button v-if="me" class="button no-print" @click="refresh">{{ t('刷新', 'Refresh') }}</button>
    </div>
    <SignInPrompt v-if="!me" />
    <template v-else>
      <PageTabs :label="t('采购栏目', 'Sections of purchases')" :tabs="tabs" :current="current" />
      <nav v-if="current === 'orders' && !isExchange" class="chips no-print" :aria-label="t('买卖方向', 'Side')">
        <a
          v-for="{ id, title } in sides"
          :key="title"
          :href="link('purchases', 'orders', { side: id })"
          :aria-current="id === side ? 'true' : undefined"
          >{{ title }}</a
        >
      </nav>
      <div>
        <HoldingsTab v-if="current === 'holdings'" />
        <OrderList v-else-if="current === 'orders'" :side="side" />
        <LicencesTab v-else-if="current === 'licences'" />
        <ReceivedTab v-else-if="current === 'applications'" />
        <NegotiationList v-else side="buyer" />
      </div>
    </template>
    <ActionDialog />
  </div>
</template>
