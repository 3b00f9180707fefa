<!-- Chooses among the months of the last three years. -->
<script setup lang="ts">
import { computed } from 'vue';
import { monthName, t } from '../../frame';
import { monthOf, today } from './period';

const MONTHS_OFFERED = 36;
const { month } = defineProps<{ month: string }>();
defineEmits<{ choose: [string] }>();
const recent = Array.from({ length: MONTHS_OFFERED }, (_, back) => monthOf(today(), -back).from.slice(0, 7));
const months = computed(() => [...new Set([...recent, month])]);
</script>

<template>
  <select
    class="button"
    :value="month"
    :aria-label="t('月份', 'Month')"
    @change="$emit('choose', ($event.target as HTMLSelectElement).value)"
  >
    <option v-for="one in months" :key="one" :value="one">{{ monthName(one) }}</option>
  </select>
</template>
