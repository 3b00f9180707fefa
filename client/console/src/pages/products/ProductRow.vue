<!-- One product in the seller's list, with its state and its price. -->
<script setup lang="ts">
import { computed } from 'vue';
import { errorText, explain, link, t, useLoad } from '../../frame';
import PriceTag from '../../shared/listings/PriceTag.vue';
import { wayName } from '../../shared/provision/provision';
import type { Listing } from '../../shared/records/records';
import { loadWay, saleState, stepTitle } from '../../shared/selling/way';

const { code, listings } = defineProps<{ code: string; title: string; listings?: Map<string, Listing> }>();
const way = useLoad(() => loadWay(code));
const state = computed(() => way.data && saleState(way.data));
const listing = computed(() => listings?.get(way.data?.listing ?? ''));
</script>

<template>
  <div data-test="product">
    <h2>
      <a :href="link('product', code)" translate="no">{{ title }}</a>
      <span v-if="way.data?.provision && !way.data.provision.entrusting" class="badge">{{
        wayName(way.data.provision.way)
      }}</span>
      <span v-if="state" class="badge" :class="state.tone">{{ state.title }}</span>
    </h2>
    <p v-if="way.error" class="muted">{{ errorText(way.error) }}</p>
    <p v-else-if="state?.tone === 'bad'" class="muted">{{ explain(state.steps[0].refusal?.code ?? '') }}</p>
    <p v-else-if="state?.name === 'review'" class="muted">{{ state.steps.map(stepTitle).join(t('、', ', ')) }}</p>
    <slot />
  </div>
  <PriceTag v-if="listing" :terms="{ ...listing.terms, calls: listing.calls }" />
</template>
