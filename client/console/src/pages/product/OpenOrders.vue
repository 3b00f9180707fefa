<!-- A product's orders that await a step, under any of its listings. -->
<script setup lang="ts">
import { dateTime, link, LoadState, PartyName, t, useLoad } from '../../frame';
import SomeOf from '../../shared/lists/SomeOf.vue';
import OrderBadge from '../../shared/orders/OrderBadge.vue';
import { awaitsStep, loadOrders } from '../../shared/orders/view';

const { asset } = defineProps<{ asset: string }>();
const orders = useLoad(async () => (await loadOrders(asset)).filter(awaitsStep), { live: true });
</script>

<template>
  <LoadState :of="orders">
    <section v-if="orders.data?.length" class="card">
      <h2>{{ t('进行中的订单', 'Open orders') }}</h2>
      <SomeOf v-slot="{ shown }" :items="orders.data">
        <p v-for="view in shown" :key="view.order.id" class="ui-facts">
          <a :href="link('order', view.order.id)">{{ dateTime(view.order.placed_ms) }}</a>
          <PartyName :id="view.order.buyer" />
          <OrderBadge :view="view" />
        </p>
      </SomeOf>
    </section>
  </LoadState>
</template>
