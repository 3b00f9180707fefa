<!-- One order, with the buttons of whoever looks at it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { assetTitle, dateTime, link, PartyName, t, useLoad } from '../../frame';
import { holdsDeposit, isDisputed, sellsOwnership, wasDisputed } from '../../frame/refunds';
import DisputeSummary from '../disputes/DisputeSummary.vue';
import ActionButtons from '../forms/ActionButtons.vue';
import { isClosed, myId } from '../records/records';
import { orderActions, priceText } from './actions';
import HoldNotice from './HoldNotice.vue';
import OrderBadge from './OrderBadge.vue';
import { ending, stepsAhead } from './story';
import { loadOrderView, orderedPrice, type OrderView } from './view';

const { listed } = defineProps<{ listed: OrderView }>();
const order = computed(() => listed.order);
// The list does not say whether an order is sealed or for calls, nor which remedies it has.
const isPlain = computed(
  () => isClosed(listed.order) && !listed.order.complaint && !listed.deposit && Boolean(listed.order.price),
);
const id = listed.order.id;
const found = useLoad(async () => (isPlain.value ? undefined : await loadOrderView(id)));
const view = computed(() => found.data ?? listed);
const step = computed(() => stepsAhead(view.value)[0] ?? ending(view.value));
</script>

<template>
  <div>
    <h2>
      <a :href="link('order', order.id)" translate="no">{{ assetTitle(order.asset) }}</a>
      <OrderBadge :view="view" />
      <span v-if="sellsOwnership(view)" class="badge">{{ t('所有权', 'Ownership') }}</span>
    </h2>
    <p class="ui-facts">
      <span v-if="order.buyer !== myId()">{{ t('买方', 'Buyer') }} <PartyName :id="order.buyer" /></span>
      <span v-if="order.seller !== myId()">{{ t('卖方', 'Seller') }} <PartyName :id="order.seller" /></span>
      <span>{{ t('下单于', 'Ordered') }} {{ dateTime(order.placed_ms) }}</span>
    </p>
    <DisputeSummary
      v-if="isDisputed(view) || (wasDisputed(view) && !isClosed(order))"
      :order="order.id"
      class="notice-above"
    />
    <p v-else-if="isClosed(order) && !holdsDeposit(view)">{{ step.detail }}</p>
    <p v-else-if="found.data">
      {{ t(`下一步：${step.title}`, `Next: ${step.title}`)
      }}{{ step.ms ? t(`，截止 ${dateTime(step.ms)}。`, `, by ${dateTime(step.ms)}. `) : t('。', '. ')
      }}{{ step.detail }}
    </p>
    <HoldNotice :hold="view.hold" class="notice-above" />
  </div>
  <strong class="ui-price">{{
    !order.price && view.calls?.price ? t('按次计费', 'By the call') : priceText(orderedPrice(view))
  }}</strong>
  <ActionButtons :actions="isPlain || found.data ? orderActions(view) : []">
    <a :href="link('order', order.id)">{{ t('查看订单', 'Open the order') }}</a>
  </ActionButtons>
</template>

<style scoped>
.notice-above {
  margin-top: 10px;
}
</style>
