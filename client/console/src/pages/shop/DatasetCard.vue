<!-- Open data, or data on application, beside the shop's products. -->
<script setup lang="ts">
import { date, formatName, link, sectorName, t, text } from '../../frame';
import { wayName, type Provision } from '../../shared/provision/provision';

defineProps<{ dataset: Provision }>();
</script>

<template>
  <li class="card offer" data-test="dataset">
    <div class="row">
      <span class="badge">{{ sectorName(dataset.sector) }}</span>
      <span class="badge" :class="dataset.way === 'open' ? 'good' : 'warn'">{{ wayName(dataset.way) }}</span>
      <span class="muted format" translate="no">{{ formatName(dataset.media_type) }}</span>
    </div>
    <h2 translate="no">
      <a :href="link('product', dataset.asset, { tab: 'dataset' })">{{ text(dataset.title) }}</a>
    </h2>
    <p class="muted description" translate="no">{{ text(dataset.description) }}</p>
    <p class="seller" translate="no">{{ text(dataset.provider_name) }}</p>
    <div class="page-head foot">
      <strong class="ui-price">{{ t('免费', 'Free') }}</strong>
      <span class="muted plans">{{ date(dataset.modified_ms) }}</span>
    </div>
  </li>
</template>

<style scoped src="./card.css"></style>
