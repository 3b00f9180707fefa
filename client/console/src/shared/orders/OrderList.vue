<!-- Orders from escrow to voucher. Open ones come first. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { LoadState, t, useLoad } from '../../frame';
import ItemList from '../lists/ItemList.vue';
import { isClosed, loadList } from '../records/records';
import OrderItem from './OrderItem.vue';

const orders = useLoad(async () => {
  const all = await loadList('/v1/market/orders', (page: api.OrderPage) => page.orders);
  return all.sort((a, b) => Number(isClosed(a)) - Number(isClosed(b)) || Number(b.placed_ms) - Number(a.placed_ms));
});
</script>

<template>
  <LoadState :of="orders">
    <ItemList
      v-slot="{ item: order }"
      :items="orders.data ?? []"
      :loaded="orders.data?.length"
      :empty="t('暂无订单。可在“数据商城”中选购。', 'You have no orders. Find data in the shop.')"
    >
      <OrderItem :key="order.id" :order="order" />
    </ItemList>
  </LoadState>
</template>
