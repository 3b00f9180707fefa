<script setup lang="ts">
// One asset, or the catalogue when the address names none.
import { route } from '../../frame';
import AssetCatalogue from './AssetCatalogue.vue';
import AssetView from './AssetView.vue';

const code = route.id;
</script>

<template>
  <AssetView v-if="code" :code="code" />
  <AssetCatalogue v-else />
</template>
