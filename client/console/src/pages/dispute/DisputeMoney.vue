<!-- The disputed price, and how the ruling divides it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { money, PartyName, percent, t } from '../../frame';
import { outcomeOf, priceOf, WHOLE, type Case } from '../../frame/refunds';

const { found } = defineProps<{ found: Case }>();
const outcome = computed(() => outcomeOf(found));
const isPaid = computed(() => ['SETTLED', 'REFUNDED'].includes(found.order.status));
</script>

<template>
  <section class="card stack">
    <div>
      <h2>{{ isPaid ? t('价款去向', 'Where the money went') : t('托管中的价款', 'Held in escrow') }}</h2>
      <strong class="price">{{ money(priceOf(found)) }}</strong>
    </div>
    <template v-if="outcome">
      <svg class="division" width="100%" height="10" aria-hidden="true">
        <rect :width="percent(outcome.basisPoints)" height="10" />
      </svg>
      <dl class="facts">
        <dt>{{ t('退还买方', 'Back to the buyer') }}</dt>
        <dd class="num">{{ money(outcome.back) }} · {{ percent(outcome.basisPoints) }}</dd>
        <dt>{{ t('卖方一方', 'The seller’s side') }}</dt>
        <dd class="num">{{ money(outcome.kept) }} · {{ percent(WHOLE - outcome.basisPoints) }}</dd>
        <template v-for="(part, index) in found.order.paid" :key="index">
          <dt class="part"><PartyName :id="part.organisation" /></dt>
          <dd class="num muted">{{ money(part.amount, outcome.kept.currency) }}</dd>
        </template>
      </dl>
    </template>
    <p v-else class="muted">
      {{ t('裁定生效前，任何一方都不能动用。', 'Neither side can touch it until there is a final ruling.') }}
    </p>
  </section>
</template>

<style scoped>
.division {
  display: block;
  border-radius: 5px;
  background: var(--line);
  fill: var(--brand);
}
.facts {
  margin-top: 12px;
  grid-template-columns: minmax(0, 1fr) auto;
}
.part {
  padding-left: 14px;
}
</style>
