<!-- The income in one currency by day or by month. Without any in the last year, it shows nothing. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { t } from '../../frame';
import type { Sheet } from '../records/tables';
import { currencyName } from './figures';
import { incomeSteps } from './sums';
import TrendChart from './TrendChart.vue';

const MONTHS_MIN = 3;
const { sums, currency } = defineProps<{ sums: Sheet; currency?: string }>();
const spans = computed(() =>
  (['day', 'month'] as const)
    .map((unit) => {
      const steps = incomeSteps(sums, unit, currency);
      return { unit, steps, bars: steps.filter(({ value }) => Number(value)).length };
    })
    .filter(({ bars }) => bars),
);
const chosen = ref('');
// A new seller's one or two months are not yet a trend.
const shown = computed(
  () =>
    spans.value.find(({ unit, bars }) =>
      chosen.value ? unit === chosen.value : unit === 'month' && bars >= MONTHS_MIN,
    ) ?? spans.value.at(0),
);
const title = computed(() => t('收入', 'Income') + (currency === 'CNY' ? '' : ` · ${currencyName(currency)}`));
</script>

<template>
  <TrendChart v-if="shown" :steps="shown.steps" measure="value" :title="title">
    <div class="chips no-print">
      <button v-for="{ unit } in spans" :key="unit" :aria-pressed="unit === shown.unit" @click="chosen = unit">
        {{ unit === 'day' ? t('近 30 天', '30 days') : t('近 12 个月', '12 months') }}
      </button>
    </div>
  </TrendChart>
</template>
