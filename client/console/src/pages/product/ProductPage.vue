<!-- A listing: what a buyer needs to decide, and for its seller and its exchange also the story and the money. -->
<script setup lang="ts">
import { computed } from 'vue';
import { get, link, LoadState, me, route, sectorName, t, text, useLoad } from '../../frame';
import UsageCard from '../../shared/calls/UsageCard.vue';
import ProvenancePicture from '../../shared/provenance/ProvenancePicture.vue';
import type { Provenance } from '../../shared/records/assets';
import CallRoutes from './CallRoutes.vue';
import DataFacts from './DataFacts.vue';
import ListingMoney from './ListingMoney.vue';
import ListingStory from './ListingStory.vue';
import PriceCard from './PriceCard.vue';
import { loadProduct } from './product';
import PublicityChoice from './PublicityChoice.vue';
import QualityReport from './QualityReport.vue';
import SampleView from './SampleView.vue';
import SealedOffer from './SealedOffer.vue';
import { termsOf } from './terms';

const id = route.id;
const loaded = useLoad(() => loadProduct(id));
const product = computed(() => loaded.data);
const code = computed(() => product.value?.asset.code);
const provenance = useLoad(async () => code.value && get<Provenance>(`/v1/assets/${code.value}/provenance`));
const sells = computed(() => !!me.value && product.value?.listing.seller === me.value.id);
const manages = computed(() => sells.value || (!!me.value && product.value?.listing.terms.exchange === me.value.id));
</script>

<template>
  <div>
    <p class="eyebrow">
      <a :href="link('shop')">{{ t('数据商城', 'Shop') }}</a>
      <template v-if="product">
        ›
        <a :href="link('shop', '', { sector: product.listing.sector })">{{ sectorName(product.listing.sector) }}</a>
      </template>
    </p>
    <h1 class="title" translate="no">{{ text(product?.about.title) || t('挂牌详情', 'Offer') }}</h1>
  </div>
  <LoadState :of="loaded">
    <div v-if="product" class="split">
      <div class="stack side">
        <PriceCard :listing="product.listing" :about="product.about" :manages="manages" />
        <PublicityChoice v-if="sells" :product="product" />
      </div>
      <div class="stack">
        <ListingStory v-if="manages" :listing="product.listing" />
        <UsageCard v-if="sells && product.listing.calls" :asset="product.asset.code" :listing="id" />
        <ListingMoney v-if="manages" :listing="product.listing" />
        <DataFacts :product="product" />
        <CallRoutes v-if="product.listing.calls" :calls="product.listing.calls" />
        <SealedOffer
          v-if="product.about.sealed === 'OK'"
          :listing="product.listing"
          :required="product.about.sealed_required"
        />
        <SampleView :asset="product.asset.code" :seller="product.listing.seller" />
        <section class="card">
          <h2>{{ t('许可条款', 'Terms') }}</h2>
          <dl class="facts">
            <template v-for="({ label, sentence, names }, index) in termsOf(product.listing)" :key="index">
              <dt>{{ label }}</dt>
              <dd>
                {{ sentence }}<bdi translate="no">{{ names }}</bdi>
              </dd>
            </template>
          </dl>
        </section>
        <QualityReport :asset="product.asset.code" />
        <section class="card">
          <div class="page-head">
            <h2>{{ t('来源与去向', 'Provenance') }}</h2>
            <a :href="link('asset', product.asset.code)">{{ t('查看资产登记', 'See the registered asset') }}</a>
          </div>
          <LoadState :of="provenance">
            <ProvenancePicture v-if="provenance.data" :provenance="provenance.data" />
          </LoadState>
        </section>
      </div>
    </div>
  </LoadState>
</template>

<style scoped>
.title {
  margin-top: 0;
}
/* The price comes first on a phone and for a screen reader, and stands at the right on a wide screen. */
@media (min-width: 901px) {
  .side {
    position: sticky;
    top: 16px;
    order: 1;
  }
}
</style>
