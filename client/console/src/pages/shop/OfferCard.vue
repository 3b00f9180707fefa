<!-- One product in the shop, at the price of its first plan. The title's link covers the whole card. -->
<script setup lang="ts">
import { computed } from 'vue';
import { formatName, link, sectorName, t, text, updatesText } from '../../frame';
import type { Offer } from '../../shared/listings/offers';
import PriceTag from '../../shared/listings/PriceTag.vue';

const { plans } = defineProps<{ plans: Offer[] }>();
const offer = computed(() => plans[0]);
const series = computed(() => plans.find(({ about }) => about.plan?.subscription)?.about.series);
</script>

<template>
  <li class="card offer" data-test="offer">
    <div class="row">
      <span class="badge">{{ sectorName(offer.sector) }}</span>
      <span v-if="series" class="badge good">{{ updatesText(series.frequency) }}</span>
      <span v-if="series?.overdue" class="badge warn">{{ t('未按期更新', 'Overdue') }}</span>
      <span v-if="offer.about.undeliverable" class="badge bad">{{ t('暂无法交付', 'Cannot be delivered') }}</span>
      <span v-if="plans.some(({ about }) => about.plan?.trial && !about.trial_used)" class="badge">{{
        t('可试用', 'Trial')
      }}</span>
      <span v-if="offer.exclusive" class="badge warn">{{ t('独占', 'Exclusive') }}</span>
      <span v-if="offer.calls" class="badge good">{{ t('按次调用', 'Calls') }}</span>
      <span v-if="offer.about.sealed_required" class="badge warn">{{ t('仅限密封交付', 'Only sealed') }}</span>
      <span v-else-if="offer.about.sealed === 'OK'" class="badge good">{{ t('可密封交付', 'Sealed delivery') }}</span>
      <span v-if="!offer.calls" class="muted format" translate="no">{{ formatName(offer.about.media_type) }}</span>
    </div>
    <h2 translate="no">
      <a :href="link('product', offer.id)">{{ text(offer.about.title) }}</a>
    </h2>
    <p class="muted description" translate="no">{{ text(offer.about.description) }}</p>
    <p class="seller" translate="no">{{ text(offer.about.seller_name) }}</p>
    <div class="page-head foot">
      <PriceTag :terms="offer" large />
      <span v-if="plans.length > 1" class="muted plans">{{
        t(`共 ${plans.length} 种套餐`, `${plans.length} plans`)
      }}</span>
    </div>
  </li>
</template>

<style scoped src="./card.css"></style>
