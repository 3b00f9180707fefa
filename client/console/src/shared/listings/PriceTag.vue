<!-- What a licence costs and for how long, or what a call costs. -->
<script setup lang="ts">
import type { decoded } from '@sanquan/client';
import { computed } from 'vue';
import { callPrice, duration, money, type Money, t } from '../../frame';

const { terms } = defineProps<{
  terms: { price?: Money; licence_term_ms: string; calls?: decoded.CallOffer };
  large?: boolean;
}>();
const tag = computed(() => {
  const price = terms.price?.currency && money(terms.price);
  if (!terms.calls?.price) return { sum: price || t('免费', 'Free'), per: duration(terms.licence_term_ms) };
  const { sum, per } = callPrice(terms.calls.price, terms.calls.per_calls);
  return { sum, per: per + (price ? t(`，另付许可费 ${price}`, `, plus ${price} once`) : '') };
});
</script>

<template>
  <span>
    <strong :class="{ price: large }">{{ tag.sum }}</strong>
    <span class="muted term"> / {{ tag.per }}</span>
  </span>
</template>

<style scoped>
.term {
  font-size: 14px;
}
</style>
