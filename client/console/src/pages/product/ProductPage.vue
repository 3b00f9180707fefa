<!-- A product with its plans and editions. Its seller and its exchange also see the chosen plan's story and money. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed, defineAsyncComponent } from 'vue';
import { get, hasRules4, link, LoadState, may, me, route, sectorName, t, text, useLoad } from '../../frame';
import UsageCard from '../../shared/calls/UsageCard.vue';
import InspectionCard from '../../shared/inspection/InspectionCard.vue';
import ProvenancePicture from '../../shared/provenance/ProvenancePicture.vue';
import ReachNotice from '../../shared/downloads/ReachNotice.vue';
import SampleView from '../../shared/samples/SampleView.vue';
import CallRoutes from './CallRoutes.vue';
import CustomerList from './CustomerList.vue';
import DataFacts from './DataFacts.vue';
import ListingMoney from './ListingMoney.vue';
import ListingStory from './ListingStory.vue';
import PriceCard from './PriceCard.vue';
import { loadProduct } from './product';
import PublicityChoice from './PublicityChoice.vue';
import QualityReport from './QualityReport.vue';
import SealedOffer from './SealedOffer.vue';
import SuccessorNotice from './SuccessorNotice.vue';
import { termsOf } from './terms';

// Most products have no editions, so the page need not wait for the cryptography of their downloads.
const EditionList = defineAsyncComponent(() => import('../../shared/editions/EditionList.vue'));
const id = route.id;
const isEarlier = computed(() => Boolean(route.query.earlier));
const loaded = useLoad(() => loadProduct(id, isEarlier.value));
const product = computed(() => loaded.data);
const code = computed(() => product.value?.asset.code);
const provenance = useLoad(async () => code.value && get<api.Provenance>(`/v1/assets/${code.value}/provenance`));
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
    <SuccessorNotice v-if="product" :product="product" />
    <div v-if="product" :key="product.listing.id" class="split">
      <div class="stack side">
        <PriceCard :listing="product.listing" :about="product.about" :plans="product.plans" :manages="manages" />
        <section v-if="manages && !product.listing.calls" class="card stack">
          <ReachNotice :seller="product.listing.seller" :asset="product.asset.code" />
          <p v-if="sells">
            <a :href="link('sell', product.asset.code)">{{ t('交付与样例', 'Delivery and sample') }}</a>
          </p>
        </section>
        <PublicityChoice v-if="sells && may('sell')" :product="product" />
      </div>
      <div class="stack">
        <InspectionCard
          v-if="product.about.inspections && !product.listing.calls"
          :inspections="product.about.inspections"
        />
        <DataFacts v-if="!manages" :product="product" />
        <EditionList
          v-if="product.about.series || (sells && hasRules4() && !product.listing.calls)"
          :asset="product.asset.code"
          :owners="product.asset.asset.owners"
        />
        <CustomerList v-if="sells && hasRules4()" :asset="product.asset.code" :plans="product.plans" />
        <ListingStory v-if="manages" :listing="product.listing" />
        <UsageCard v-if="sells && product.listing.calls" :asset="product.asset.code" :listing="product.listing.id" />
        <ListingMoney v-if="manages" :listing="product.listing" />
        <DataFacts v-if="manages" :product="product" />
        <CallRoutes v-if="product.listing.calls" :listing="product.listing" />
        <SealedOffer
          v-if="product.about.sealed === 'OK'"
          :listing="product.listing"
          :required="product.about.sealed_required"
        />
        <SampleView
          :announced="product.about.has_sample"
          :asset="product.asset.code"
          :seller="product.listing.seller"
        />
        <section class="card">
          <h2>{{ t('许可条款', 'Terms') }}</h2>
          <dl class="facts">
            <template
              v-for="({ label, sentence, names }, index) in termsOf(product.listing, product.about)"
              :key="index"
            >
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
