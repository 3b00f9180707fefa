<!-- A product as buyers see it, with its plans and editions. -->
<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue';
import { hasRules4, may, me, t, text } from '../../frame';
import InspectionCard from '../../shared/inspection/InspectionCard.vue';
import ReachNotice from '../../shared/downloads/ReachNotice.vue';
import SampleView from '../../shared/samples/SampleView.vue';
import CallRoutes from './CallRoutes.vue';
import DataFacts from './DataFacts.vue';
import PriceCard from './PriceCard.vue';
import type { Product } from './product';
import ProductLead from './ProductLead.vue';
import PublicityChoice from './PublicityChoice.vue';
import QualityReport from './QualityReport.vue';
import SealedOffer from './SealedOffer.vue';
import SuccessorNotice from './SuccessorNotice.vue';
import { termsOf } from './terms';
import { inspectionsIn } from '../../shared/inspection/signed';

// Most products have no editions, so the page need not wait for the cryptography of their downloads.
const EditionList = defineAsyncComponent(() => import('../../shared/editions/EditionList.vue'));
const { product } = defineProps<{ product: Product; manages: boolean }>();
const sells = computed(() => product.listing.seller === me.value?.id);
const inspections = computed(() => inspectionsIn(product.about));
</script>

<template>
  <SuccessorNotice :product="product" />
  <ProductLead :description="text(product.about.description)" />
  <div :key="product.listing.id" class="split">
    <div class="stack side">
      <PriceCard :listing="product.listing" :about="product.about" :plans="product.plans" :manages="manages" />
      <ReachNotice
        v-if="manages && !product.listing.calls"
        :seller="product.listing.seller"
        :asset="product.asset.code"
      />
      <PublicityChoice v-if="sells && may('sell')" :product="product" />
    </div>
    <div class="stack">
      <SampleView :announced="product.about.has_sample" :asset="product.asset.code" :seller="product.listing.seller" />
      <InspectionCard v-if="inspections && !product.listing.calls" :inspections="inspections" />
      <DataFacts :product="product" />
      <EditionList
        v-if="product.about.series || (sells && hasRules4() && !product.listing.calls)"
        :asset="product.asset.code"
        :owners="product.asset.asset.owners"
      />
      <CallRoutes v-if="product.listing.calls" :listing="product.listing" />
      <SealedOffer
        v-if="product.about.sealed === 'OK'"
        :listing="product.listing"
        :required="product.about.sealed_required"
      />
      <section class="card">
        <h2>{{ t('许可条款', 'Terms') }}</h2>
        <dl class="facts">
          <template v-for="({ label, sentence, names }, index) in termsOf(product.listing, product.about)" :key="index">
            <dt>{{ label }}</dt>
            <dd>
              {{ sentence }}<bdi translate="no">{{ names }}</bdi>
            </dd>
          </template>
        </dl>
      </section>
      <QualityReport :asset="product.asset.code" />
    </div>
  </div>
</template>

<style scoped>
/* The price follows the description on a phone and for a screen reader, and stands at the right on a wide screen. */
@media (min-width: 901px) {
  .side {
    position: sticky;
    top: 16px;
    order: 1;
  }
}
</style>
