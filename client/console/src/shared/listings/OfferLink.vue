<!-- The price of an asset that is for sale, as a link to its offers. The slot stands before the price. -->
<script setup lang="ts">
import { computed } from 'vue';
import { link, t } from '../../frame';
import type { Offer } from './offers';
import PriceTag from './PriceTag.vue';
import { productsOf } from './products';

const { offers } = defineProps<{ offers: Offer[] }>();
const products = computed(() => productsOf(offers));
</script>

<template>
  <span v-if="offers.length" class="row" data-test="price">
    <a :href="link('product', products[0][0].id)"><slot /> <PriceTag :terms="products[0][0]" /></a>
    <a v-if="products.length > 1" :href="link('shop', '', { asset: offers[0].asset })">{{
      t(`共 ${offers.length} 项挂牌`, `All ${offers.length} offers`)
    }}</a>
    <span v-else-if="offers.length > 1" class="muted">{{
      t(`共 ${offers.length} 种套餐`, `${offers.length} plans`)
    }}</span>
  </span>
</template>
