<!-- What a licence costs, and for how long. -->
<script setup lang="ts">
import { duration, money, type Money, t } from '../../frame';

defineProps<{ terms: { price?: Money; licence_term_ms: string }; large?: boolean }>();
</script>

<template>
  <span>
    <strong :class="{ price: large }">{{ terms.price?.currency ? money(terms.price) : t('免费', 'Free') }}</strong>
    <span class="muted term"> / {{ duration(terms.licence_term_ms) }}</span>
  </span>
</template>

<style scoped>
.term {
  font-size: 14px;
}
</style>
