<!-- My desk: everything that concerns the signed-in organisation. Only the open tab asks the node. -->
<script setup lang="ts">
import { ElButton } from 'element-plus';
import { computed, ref } from 'vue';
import { get, link, me, money, route, SignInPrompt, t, useLoad } from '../../frame';
import BuyTab from './BuyTab.vue';
import DataTab from './DataTab.vue';
import './desk.css';
import ActionDialog from './forms/ActionDialog.vue';
import LicencesTab from './LicencesTab.vue';
import OffersTab from './OffersTab.vue';
import OrdersTab from './OrdersTab.vue';
import StatementTab from './StatementTab.vue';
import WaitingTab from './WaitingTab.vue';

const tabs = computed(() => [
  { id: 'waiting', title: t('待办', 'Waiting'), view: WaitingTab },
  { id: 'buy', title: t('选购', 'Buy'), view: BuyTab },
  { id: 'orders', title: t('订单', 'Orders'), view: OrdersTab },
  { id: 'offers', title: t('挂牌与磋商', 'Offers'), view: OffersTab },
  { id: 'data', title: t('我的数据', 'My data'), view: DataTab },
  { id: 'licences', title: t('授权', 'Licences'), view: LicencesTab },
  { id: 'statement', title: t('对账单', 'Statement'), view: StatementTab },
]);
const current = computed(() => tabs.value.find((tab) => tab.id === route.id) ?? tabs.value[0]);
const balances = useLoad(async () =>
  me.value ? (await get<{ balances: Record<string, string> }>(`/v1/balances/${me.value.id}`)).balances : undefined,
);
const refreshes = ref(0);

function refresh() {
  refreshes.value++;
  balances.reload();
}
</script>

<template>
  <div>
    <div class="page-head">
      <h1>{{ t('我的工作台', 'My desk') }}</h1>
      <div v-if="me" class="row">
        <template v-if="balances.data">
          <span class="muted">{{ t('可用余额', 'Available') }}</span>
          <strong v-for="(amount, currency) in { CNY: '0', ...balances.data }" :key="currency" class="desk-price">{{
            money(amount, currency)
          }}</strong>
        </template>
        <ElButton class="no-print" @click="refresh">{{ t('刷新', 'Refresh') }}</ElButton>
      </div>
    </div>
    <nav class="desk-tabs no-print" :aria-label="t('工作台栏目', 'Desk sections')">
      <a
        v-for="tab in tabs"
        :key="tab.id"
        :href="link('desk', tab.id)"
        :aria-current="tab === current ? 'page' : undefined"
        >{{ tab.title }}</a
      >
    </nav>
    <div v-if="me || current.id === 'buy'"><component :is="current.view" :key="refreshes" /></div>
    <SignInPrompt v-else />
    <ActionDialog />
  </div>
</template>
