<!-- My desk: the work of the signed-in organisation, by its roles. Only the open tab asks the node. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed, watchEffect } from 'vue';
import { get, link, me, money, revision, route, SignInPrompt, t, useLoad, word } from '../../frame';
import { ElButton } from '../../frame/widgets';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import '../../shared/forms/desk.css';
import { seats, tabs, type Seat } from './tabs';

watchEffect(() => {
  if (route.page === 'desk' && route.id === 'buy') location.replace(link('shop', '', { asset: route.query.asset }));
});

// An office that owns data also has a trader's work.
const ownsData = useLoad(async () => {
  if (!me.value || seats.value.includes('trader')) return false;
  return (await get<api.AssetPage>('/v1/assets', { owner: me.value.id, limit: 1 })).assets.length > 0;
});
const mySeats = computed((): Seat[] => (ownsData.data ? [...seats.value, 'trader'] : seats.value));
const current = computed(() => tabs.value.find((tab) => tab.id === route.id) ?? tabs.value[0]);
const shown = computed(() =>
  tabs.value.filter((tab) => tab === current.value || mySeats.value.some((seat) => tab.seats.includes(seat))),
);
const hasAccount = computed(() => shown.value.some((tab) => tab.id === 'statement'));
const balances = useLoad(async () =>
  me.value && hasAccount.value ? (await get<api.Balances>(`/v1/balances/${me.value.id}`)).balances : undefined,
);
const refresh = () => revision.value++;
const roles = computed(() => [...new Set(me.value?.roles.map((role) => word(role.split('/')[0])))].join(' · '));
</script>

<template>
  <div>
    <div class="page-head">
      <div>
        <p v-if="roles" class="eyebrow">{{ roles }}</p>
        <h1>{{ t('我的工作台', 'My desk') }}</h1>
      </div>
      <div v-if="me" class="row">
        <template v-if="balances.data">
          <a :href="link('money')">{{ t('可用余额', 'Available') }}</a>
          <strong v-for="(amount, currency) in { CNY: '0', ...balances.data }" :key="currency" class="desk-price">{{
            money(amount, currency)
          }}</strong>
        </template>
        <ElButton class="no-print" @click="refresh">{{ t('刷新', 'Refresh') }}</ElButton>
      </div>
    </div>
    <template v-if="me">
      <nav class="desk-tabs no-print" :aria-label="t('工作台栏目', 'Desk sections')">
        <a
          v-for="tab in shown"
          :key="tab.id"
          :href="link('desk', tab.id)"
          :aria-current="tab === current ? 'page' : undefined"
          >{{ tab.title }}</a
        >
      </nav>
      <div><component :is="current.view" /></div>
    </template>
    <SignInPrompt v-else />
    <ActionDialog />
  </div>
</template>
