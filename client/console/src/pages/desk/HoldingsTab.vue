<!-- What the organisation has bought, one entry for each asset, with the way to its editions and to a renewal. -->
<script setup lang="ts">
import type { api, wire } from '@sanquan/client';
import { AssetName, count, date, link, LoadState, planName, t, useLoad } from '../../frame';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { openPlans } from '../../shared/listings/renewal';
import ItemList from '../../shared/lists/ItemList.vue';
import { loadList } from '../../shared/records/records';

// What ends next comes first, and what has ended comes last.
const holdings = useLoad(async () =>
  (await loadList('/v1/holdings', (page: api.HoldingPage) => page.holdings)).sort(
    (a, b) => Number(b.running) - Number(a.running) || (Number(a.until_ms) - Number(b.until_ms)) * (a.running ? 1 : -1),
  ),
);
const planOf = ({ licences, renews }: api.Holding) =>
  licences.find(({ order }) => order === renews)?.plan as wire.Plan | undefined;
const renewal = ({ asset, renews, running }: api.Holding) =>
  renews ? [openPlans(asset, running ? t('续订', 'Renew') : t('再次购买', 'Buy again'))] : [];
</script>

<template>
  <LoadState :of="holdings">
    <ItemList
      v-slot="{ item }"
      :items="holdings.data ?? []"
      :loaded="holdings.data?.length"
      :empty="t('贵方尚未购买数据。', 'You have bought no data yet.')"
    >
      <div>
        <h2>
          <AssetName :code="item.asset" />
          <span v-if="item.subscription" class="badge">{{ t('订阅', 'Subscription') }}</span>
          <span v-if="item.running" class="badge good">{{ t('有效', 'Running') }}</span>
          <span v-else class="badge warn">{{ t('已终止', 'Ended') }}</span>
        </h2>
        <p class="desk-facts">
          <bdi v-if="planOf(item)?.name" translate="no">{{ planName(planOf(item)) }}</bdi>
          <span>{{ t('期限至', 'Until') }} {{ date(item.until_ms) }}</span>
          <span v-if="item.uses_left">{{ t('剩余次数：', 'Uses left: ') + count(item.uses_left) }}</span>
        </p>
      </div>
      <ActionButtons :actions="renewal(item)">
        <a v-if="item.subscription && item.running" :href="link('product', item.listing)">{{
          t('下载各版', 'Download editions')
        }}</a>
        <a v-if="item.renews" :href="link('order', item.renews)">{{ t('最近的订单', 'Latest order') }}</a>
      </ActionButtons>
    </ItemList>
  </LoadState>
</template>
