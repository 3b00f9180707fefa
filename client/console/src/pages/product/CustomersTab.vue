<!-- A product's customers, money and story, for its seller and its exchange. -->
<script setup lang="ts">
import { hasRules4 } from '../../frame';
import UsageCard from '../../shared/calls/UsageCard.vue';
import CustomerList from './CustomerList.vue';
import ListingMoney from './ListingMoney.vue';
import ListingStory from './ListingStory.vue';
import type { Product } from './product';

defineProps<{ product: Product; sells: boolean }>();
</script>

<template>
  <div class="split">
    <div class="stack">
      <ListingMoney :listing="product.listing" />
      <CustomerList v-if="sells && hasRules4()" :asset="product.asset.code" :plans="product.plans" />
      <UsageCard v-if="sells && product.listing.calls" :asset="product.asset.code" :listing="product.listing.id" />
    </div>
    <ListingStory :listing="product.listing" />
  </div>
</template>
