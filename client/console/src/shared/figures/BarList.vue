<script setup lang="ts">
// A ranking as bars. Each bar is a link with its figure in text, so it needs neither colour nor a mouse.
import { computed, ref } from 'vue';
import { t } from '../../frame';
import { ElButton } from '../../frame/widgets';

export interface Bar {
  id: string;
  name: string;
  size: number;
  figure: string;
  href: string;
}

const SHOWN_AT_FIRST = 5;
/** `isWhole` is for paper, where nobody can ask for more. */
const props = defineProps<{ title: string; bars: Bar[]; hasUsersText?: boolean; isWhole?: boolean }>();
const showsAll = ref(props.isWhole);
const shown = computed(() =>
  [...props.bars].sort((a, b) => b.size - a.size).slice(0, showsAll.value ? undefined : SHOWN_AT_FIRST),
);
</script>

<template>
  <section class="card" :aria-label="title">
    <h2>{{ title }}</h2>
    <p v-if="!bars.length" class="muted">{{ t('该时段没有记录。', 'None in this period.') }}</p>
    <a v-for="bar in shown" :key="bar.id" :href="bar.href">
      <span class="name" :translate="hasUsersText ? 'no' : undefined">{{ bar.name }}</span>
      <span class="num">{{ bar.figure }}</span>
      <span class="track"><span :style="{ width: `${(100 * bar.size) / (shown[0]?.size || 1)}%` }" /></span>
    </a>
    <ElButton
      v-if="!isWhole && bars.length > SHOWN_AT_FIRST"
      link
      type="primary"
      class="no-print"
      @click="showsAll = !showsAll"
    >
      {{ showsAll ? t('收起', 'Show fewer') : t('显示更多', 'Show more') }}
    </ElButton>
  </section>
</template>

<style scoped>
a {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 3px 12px;
  margin-bottom: 10px;
  color: var(--ink);
  font-size: 14px;
  line-height: 1.4;
  text-decoration: none;
}
a:hover .name {
  text-decoration: underline;
}
.name {
  color: var(--brand);
  overflow-wrap: anywhere;
}
.track {
  grid-column: 1 / -1;
  border-radius: 3px;
  background: var(--wash);
}
.track span {
  display: block;
  min-width: 3px;
  height: 6px;
  border-radius: 3px;
  background: var(--brand);
  print-color-adjust: exact;
}
</style>
