<!-- The price of an asset that is for sale, as a link to its offers. The slot stands before the price. -->
<script setup lang="ts">
import { link, t } from '../../frame';
import type { Offer } from './offers';
import PriceTag from './PriceTag.vue';

defineProps<{ offers: Offer[] }>();
</script>

<template>
  <span v-if="offers.length" class="row" data-test="price">
    <a :href="link('product', offers[0].id)"><slot /> <PriceTag :terms="offers[0]" /></a>
    <a v-if="offers.length > 1" :href="link('shop', '', { asset: offers[0].asset })">{{
      t(`共 ${offers.length} 项挂牌`, `All ${offers.length} offers`)
    }}</a>
  </span>
</template>
