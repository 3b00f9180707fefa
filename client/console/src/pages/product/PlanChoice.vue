<!-- A product's plans. Each has its own address, so a link names the plan too. -->
<script setup lang="ts">
import { link, planName, t, word } from '../../frame';
import PriceTag from '../../shared/listings/PriceTag.vue';
import type { PlanOffer } from './product';

defineProps<{ plans: PlanOffer[]; chosen: string }>();
</script>

<template>
  <nav :aria-label="t('套餐', 'Plans')" data-test="plans">
    <a
      v-for="plan in plans"
      :key="plan.id"
      :href="link('product', plan.id)"
      :aria-current="plan.id === chosen ? 'true' : undefined"
    >
      <bdi translate="no">{{ planName(plan.about.plan) }}</bdi>
      <PriceTag :terms="plan" />
      <span v-if="plan.status" class="badge warn">{{ word(plan.status) }}</span>
    </a>
  </nav>
</template>

<style scoped>
nav {
  display: grid;
  gap: 8px;
}
a {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  gap: 2px 12px;
  padding: 8px 12px;
  border: 1px solid var(--edge);
  border-radius: 8px;
  color: inherit;
  text-decoration: none;
  overflow-wrap: anywhere;
}
a:hover,
a[aria-current] {
  border-color: var(--brand);
  background: var(--wash);
}
a[aria-current] {
  box-shadow: inset 0 0 0 1px var(--brand);
}
</style>
