<!-- The shop's frequency, range of prices and sorting. They live in the address, so Back and a shared link keep them. -->
<script setup lang="ts">
import { computed, reactive, watchEffect } from 'vue';
import { FREQUENCIES, go, parseMoney, route, t, updatesText, type Query } from '../../frame';

const { frequencies } = defineProps<{ frequencies: string[]; order: string }>();
const change = (news: Query) => go('shop', '', { ...route.query, ...news });
const choose = (name: string, { target }: Event) => change({ [name]: (target as HTMLSelectElement).value });

const USUAL = ['once', 'calls', ...FREQUENCIES.keys()];
const choices = computed(() => {
  const present = [...frequencies, route.query.frequency].filter(Boolean);
  return [...new Set([...USUAL, ...present])].filter((one) => present.includes(one));
});
function frequencyName(frequency: string): string {
  if (frequency === 'once') return t('一次性文件', 'One file');
  if (frequency === 'calls') return t('按次调用', 'Calls');
  return updatesText(frequency === 'irregular' ? '' : frequency);
}

const range = reactive({ min: '', max: '' });
// One bound's arrival in the address must not erase the other while it is being typed.
for (const end of ['min', 'max'] as const) {
  const given = computed(() => route.query[end] ?? '');
  watchEffect(() => (range[end] = given.value));
}
const isWrong = (end: string) => Boolean(route.query[end]) && !parseMoney(route.query[end]);
</script>

<template>
  <div class="row filters no-print">
    <select
      class="input"
      :aria-label="t('更新频率', 'Frequency')"
      :value="route.query.frequency ?? ''"
      @change="choose('frequency', $event)"
    >
      <option value="">{{ t('不限更新频率', 'Any frequency') }}</option>
      <option v-for="one in choices" :key="one" :value="one">{{ frequencyName(one) }}</option>
    </select>
    <select class="input" :aria-label="t('排序', 'Sort by')" :value="order" @change="choose('order', $event)">
      <option v-if="route.query.q" value="relevance">{{ t('最相关', 'Best match') }}</option>
      <option value="newest">{{ t('最新上架', 'Newest') }}</option>
      <option value="cheapest">{{ t('价格从低到高', 'Price: low to high') }}</option>
      <option value="dearest">{{ t('价格从高到低', 'Price: high to low') }}</option>
    </select>
    <input
      v-for="(label, end) in { min: t('最低价（元）', 'From (yuan)'), max: t('最高价（元）', 'Up to (yuan)') }"
      :key="end"
      v-model.trim="range[end]"
      class="input bound"
      inputmode="decimal"
      maxlength="16"
      :aria-label="label"
      :placeholder="label"
      :aria-invalid="isWrong(end)"
      @change="change(range)"
    />
    <span v-if="isWrong('min') || isWrong('max')" class="badge bad" role="alert">{{
      t('请填写金额，如 99.50', 'Enter a sum, such as 99.50')
    }}</span>
  </div>
</template>

<style scoped>
.input {
  width: auto;
}
.bound {
  width: 8.5em;
}
@media (max-width: 700px) {
  .filters {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  .filters,
  .input {
    width: 100%;
  }
}
</style>
