<!-- What the organisation has bought, one entry for each asset, below its orders that still await a step. -->
<script setup lang="ts">
import type { api, wire } from '@sanquan/client';
import { assetTitle, count, date, link, LoadState, planName, t, useLoad } from '../../frame';
import { barText } from '../../shared/assets/bar';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { openPlans } from '../../shared/listings/renewal';
import ItemList from '../../shared/lists/ItemList.vue';
import OrderItem from '../../shared/orders/OrderItem.vue';
import { awaitsStep, loadOrders } from '../../shared/orders/view';
import { loadList, myId } from '../../shared/records/records';

// What ends next comes first, and what has ended comes last.
const holdings = useLoad(
  async () =>
    (await loadList('/v1/holdings', (page: api.HoldingPage) => page.holdings)).sort(
      (a, b) =>
        Number(b.running) - Number(a.running) || (Number(a.until_ms) - Number(b.until_ms)) * (a.running ? 1 : -1),
    ),
  { live: true },
);
const open = useLoad(
  async () => (await loadOrders()).filter((view) => view.order.buyer === myId() && awaitsStep(view)),
  { live: true },
);
/** A licence that was granted directly has no order. */
function pageOf({ asset, renews, licences }: api.Holding): string {
  const order = renews || licences.findLast((licence) => licence.order)?.order;
  return order ? link('order', order) : link('product', asset);
}
const planOf = ({ licences, renews }: api.Holding) =>
  licences.find(({ order }) => order === renews)?.plan as wire.Plan | undefined;
const renewal = ({ asset, renews, running, blocked_by }: api.Holding) =>
  renews && !blocked_by ? [openPlans(asset, running ? t('续订', 'Renew') : t('再次购买', 'Buy again'))] : [];
</script>

<template>
  <LoadState v-if="open.error || open.data?.length !== 0" :of="open">
    <h2 class="ui-heading">{{ t('办理中', 'Under way') }}</h2>
    <ItemList v-slot="{ item }" :items="open.data ?? []" empty=""
      ><OrderItem :key="item.order.id" :listed="item"
    /></ItemList>
    <h2 v-if="holdings.data?.length" class="ui-heading">{{ t('已取得许可', 'Licensed') }}</h2>
  </LoadState>
  <!-- If the holdings appeared first, an order with the same title would take their place just as the reader clicks. -->
  <LoadState v-if="open.data || open.error" :of="holdings">
    <ItemList
      v-if="holdings.data?.length || open.data?.length === 0"
      v-slot="{ item }"
      :items="holdings.data ?? []"
      :loaded="holdings.data?.length"
      :empty="t('贵方尚未购买数据，可在“商城”中选购。', 'You have bought no data yet. Find some in the shop.')"
    >
      <div>
        <h2>
          <a :href="pageOf(item)" translate="no">{{ assetTitle(item.asset) }}</a>
          <span v-if="item.subscription" class="badge">{{ t('订阅', 'Subscription') }}</span>
          <span v-if="item.blocked_by" class="badge bad">{{ t('不可用', 'Barred') }}</span>
          <span v-else-if="item.running" class="badge good">{{ t('有效', 'Running') }}</span>
          <span v-else class="badge warn">{{ t('已终止', 'Ended') }}</span>
        </h2>
        <p v-if="item.blocked_by">{{ barText(item.blocked_by) }}</p>
        <p class="ui-facts">
          <bdi v-if="planOf(item)?.name" translate="no">{{ planName(planOf(item)) }}</bdi>
          <span v-if="!item.blocked_by">{{ t('期限至', 'Until') }} {{ date(item.until_ms) }}</span>
          <span v-if="item.uses_left">{{ t('剩余次数：', 'Uses left: ') + count(item.uses_left) }}</span>
        </p>
      </div>
      <ActionButtons :actions="renewal(item)">
        <a :href="pageOf(item)">{{
          item.subscription && item.running && !item.blocked_by ? t('下载各版', 'Download editions') : t('查看', 'Open')
        }}</a>
      </ActionButtons>
    </ItemList>
  </LoadState>
</template>
