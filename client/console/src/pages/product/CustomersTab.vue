<!-- What an asset and its products have earned, and who has them. -->
<script setup lang="ts">
import { hasRules4, link, LoadState, me, PartyName, percent, t, useLoad, word } from '../../frame';
import UsageCard from '../../shared/calls/UsageCard.vue';
import IncomeSummary from '../../shared/figures/IncomeSummary.vue';
import { loadSums } from '../../shared/figures/sums';
import TraceView from '../../shared/trace/TraceView.vue';
import CustomerList from './CustomerList.vue';
import ListingStory from './ListingStory.vue';
import OpenOrders from './OpenOrders.vue';
import type { Product } from './product';
import ProductMoney from './ProductMoney.vue';

/** Only a seller and its exchange have the `product`. */
const { code } = defineProps<{ code: string; product?: Product; sells: boolean; earns: boolean }>();
const sums = useLoad(async () => (me.value ? loadSums({ asset: code, products: true }) : undefined));
</script>

<template>
  <div class="stack">
    <LoadState :of="sums">
      <IncomeSummary v-if="sums.data && earns" :sums="sums.data" />
      <ProductMoney v-if="sums.data" :code="code" :sums="sums.data" />
    </LoadState>
    <OpenOrders v-if="product" :asset="code" />
    <TraceView :code="code" />
    <p>
      <a :href="link('trace')">{{ t('查询一份文件的归属', 'Trace a file') }}</a>
    </p>
    <div v-if="product" class="split">
      <div class="stack">
        <CustomerList v-if="sells && hasRules4()" :asset="code" :plans="product.plans" />
        <UsageCard v-if="sells && product.listing.calls" :asset="code" :listing="product.listing.id" />
        <section v-if="product.listing.terms.split.length" class="card">
          <h2>{{ t('本挂牌的分成比例', 'This listing’s split') }}</h2>
          <p v-for="(share, index) in product.listing.terms.split" :key="index" class="page-head">
            <span><PartyName :id="share.organisation" /> · {{ word(share.part) }}</span>
            {{ percent(share.basis_points) }}
          </p>
        </section>
      </div>
      <ListingStory :listing="product.listing" />
    </div>
  </div>
</template>
