<!-- A sentence in which names, titles and quotations stand apart from the console's own words. -->
<script setup lang="ts">
import { partsOf } from './sentences/marks';

defineProps<{ words: string }>();
</script>

<template>
  <template v-for="({ kind, text }, index) in partsOf(words)" :key="index">
    <bdi v-if="kind" :class="kind" translate="no">{{ text }}</bdi>
    <template v-else>{{ text }}</template>
  </template>
</template>

<style scoped>
bdi {
  overflow-wrap: anywhere;
}
.name,
.title {
  color: var(--brand);
}
.title:lang(en) {
  font-style: italic;
}
</style>
