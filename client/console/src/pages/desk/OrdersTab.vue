<!-- Orders from escrow to voucher. Open ones come first. -->
<script setup lang="ts">
import { AssetName, dateTime, link, LoadState, money, PartyName, t, useLoad, word } from '../../frame';
import { orderActions, priceText } from './actions/orders';
import ActionButtons from './forms/ActionButtons.vue';
import ItemList from './ItemList.vue';
import { loadList, type Order } from './records';

const isClosed = (order: Order) => order.status === 'SETTLED' || order.status === 'REFUNDED';
const orders = useLoad(async () => {
  const all = await loadList<Order>('/v1/market/orders', 'orders');
  return all.sort((a, b) => Number(isClosed(a)) - Number(isClosed(b)) || Number(b.placed_ms) - Number(a.placed_ms));
});

function situation(order: Order): string {
  const [delivery, acceptance] = [dateTime(order.delivery_deadline_ms), dateTime(order.acceptance_deadline_ms)];
  const sentences: Record<string, string> = {
    FUNDED: t(
      `卖方须在 ${delivery} 前交付，逾期买方可收回款项。`,
      `The seller must deliver by ${delivery}, or the buyer can take the money back.`,
    ),
    DELIVERED: t(
      `买方须在 ${acceptance} 前验收或投诉，逾期视为验收。`,
      `The buyer must accept or complain by ${acceptance}. Silence counts as acceptance.`,
    ),
    DELIVERY_ACCEPTED: t(
      '结算后卖方收款，买方取得使用权。',
      'Settling pays the seller and gives the buyer its licence.',
    ),
    COMPLAINED: t('投诉处理期间，款项继续托管。', 'The money stays in escrow while the complaint is decided.'),
    SETTLED: t(`已于 ${dateTime(order.settled_ms)} 结算。`, `The order was settled on ${dateTime(order.settled_ms)}.`),
    REFUNDED: t('款项已退回买方。', 'The money went back to the buyer.'),
  };
  return sentences[order.status];
}
</script>

<template>
  <LoadState :of="orders">
    <ItemList
      v-slot="{ item: order }"
      :items="orders.data ?? []"
      :loaded="orders.data?.length"
      :empty="t('暂无订单。可在“选购”中下单。', 'You have no orders. Find a licence under Buy.')"
    >
      <div>
        <h2>
          <AssetName :code="order.asset" />
          <span class="badge" :class="{ good: order.status === 'SETTLED', warn: !isClosed(order) }">{{
            word(order.status)
          }}</span>
        </h2>
        <p class="desk-facts">
          <span>{{ t('买方', 'Buyer') }} <PartyName :id="order.buyer" /></span>
          <span>{{ t('卖方', 'Seller') }} <PartyName :id="order.seller" /></span>
          <a class="mono" :href="link('record', `order/${order.id}`)">{{ order.id }}</a>
        </p>
        <p>{{ situation(order) }}</p>
        <p v-if="order.paid.length" class="desk-facts">
          <span v-for="(part, index) in order.paid" :key="index">
            <PartyName :id="part.organisation" /> {{ t('收款', 'received') }}
            {{ money(part.amount, order.price?.currency) }}
          </span>
        </p>
      </div>
      <strong class="desk-price">{{ priceText(order.price) }}</strong>
      <ActionButtons :actions="orderActions(order)" />
    </ItemList>
  </LoadState>
</template>
