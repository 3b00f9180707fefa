<!-- The usual periods with one click, and any other by its first and last day. -->
<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../frame';
import { ALL_TIME, isSame, lastDays, monthOf, type Period, today } from './period';

const { period } = defineProps<{ period: Period }>();
const emit = defineEmits<{ choose: [period: Period] }>();
const usual = computed(() => [
  { label: t('今天', 'Today'), days: lastDays(1) },
  { label: t('近 7 天', '7 days'), days: lastDays(7) },
  { label: t('近 30 天', '30 days'), days: lastDays(30) },
  { label: t('上月', 'Last month'), days: monthOf(today(), -1) },
  { label: t('全部', 'All time'), days: ALL_TIME },
]);

function pick(end: keyof Period, event: Event): void {
  const { value, validity } = event.target as HTMLInputElement;
  if (!validity.valid) return;
  const picked = { ...period, [end]: value };
  emit('choose', picked.to && picked.from > picked.to ? { from: value, to: value } : picked);
}
</script>

<template>
  <div class="row no-print" role="group" :aria-label="t('时段', 'Period')">
    <div class="chips">
      <button
        v-for="{ label, days } in usual"
        :key="label"
        :aria-pressed="isSame(days, period)"
        @click="emit('choose', days)"
      >
        {{ label }}
      </button>
    </div>
    <span>
      <input
        type="date"
        class="button"
        min="2000-01-01"
        :value="period.from"
        :aria-label="t('起始日期', 'First day')"
        @change="pick('from', $event)"
      />
      –
      <input
        type="date"
        class="button"
        min="2000-01-01"
        :value="period.to"
        :aria-label="t('截止日期', 'Last day')"
        @change="pick('to', $event)"
      />
    </span>
  </div>
</template>
