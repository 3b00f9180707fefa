<!-- Chooses among the currencies that occur, each with its count. It appears only when there is a choice. -->
<script setup lang="ts">
import { count, t } from '../../frame';
import { currencyName, FREE } from './figures';

defineProps<{ currency: string; counts: { currency?: string; count: string }[] }>();
defineEmits<{ choose: [currency: string] }>();
</script>

<template>
  <div
    v-if="counts.some((one) => (one.currency ?? '') !== currency)"
    class="chips no-print"
    role="group"
    :aria-label="t('币种', 'Currency')"
  >
    <button
      v-for="one in counts"
      :key="one.currency ?? FREE"
      :aria-pressed="(one.currency ?? '') === currency"
      @click="$emit('choose', one.currency ?? FREE)"
    >
      {{ currencyName(one.currency) }} · {{ count(one.count) }}
    </button>
  </div>
</template>
