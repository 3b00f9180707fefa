<!-- Orders from escrow to voucher. Those that await a step come first. -->
<script setup lang="ts">
import { computed } from 'vue';
import { LoadState, t, useLoad } from '../../frame';
import ItemList from '../lists/ItemList.vue';
import { myId } from '../records/records';
import OrderItem from './OrderItem.vue';
import { awaitsStep, loadOrders } from './view';

/** `side` keeps the orders in which the `party`, by default the reader, has that part. */
const { side, party, asset } = defineProps<{ side?: 'buyer' | 'seller'; party?: string; asset?: string }>();
const orders = useLoad(() => loadOrders(asset), { live: true });
const shown = computed(() =>
  (orders.data ?? [])
    .filter(({ order }) => !side || order[side] === (party ?? myId()))
    .sort((a, b) => Number(awaitsStep(b)) - Number(awaitsStep(a))),
);
</script>

<template>
  <LoadState :of="orders">
    <ItemList
      v-slot="{ item }"
      :items="shown"
      :loaded="orders.data?.length"
      :empty="t('暂无订单。', 'There are no orders yet.')"
    >
      <OrderItem :key="item.order.id" :listed="item" />
    </ItemList>
  </LoadState>
</template>
