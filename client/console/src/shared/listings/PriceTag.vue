<!-- What a licence costs and for how long, or what a call or a download costs. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import { callPrice, duration, money, type Money, t } from '../../frame';

const { terms } = defineProps<{
  terms: {
    price?: Money;
    licence_term_ms: string;
    calls?: api.ShopOffer['calls'];
    about?: Pick<api.ListingAbout, 'first_fee' | 'vat'>;
  };
  large?: boolean;
}>();
const tag = computed(() => {
  const price = terms.price?.currency && money(terms.price);
  const fee = terms.about?.first_fee && { sum: money(terms.about.first_fee), per: t('次下载', 'download') };
  const each = terms.calls?.price ? callPrice(terms.calls.price, terms.calls.per_calls) : fee;
  if (!each) return { sum: price || t('免费', 'Free'), per: duration(terms.licence_term_ms) };
  const { sum, per } = each;
  return { sum, per: per + (price ? t(`，另付许可费 ${price}`, `, plus ${price} once`) : '') };
});
</script>

<template>
  <span>
    <strong :class="{ price: large }">{{ tag.sum }}</strong>
    <span class="muted term"> / {{ tag.per }}</span>
    <span v-if="terms.about?.vat?.included === false" class="muted term">{{ t('（不含税）', ', plus VAT') }}</span>
  </span>
</template>

<style scoped>
.term {
  font-size: 14px;
}
</style>
