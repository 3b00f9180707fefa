<!-- What stands below a sentence: the terms of its deeds, and the deeds that it only counts or leaves out. -->
<script setup lang="ts">
import { computed } from 'vue';
import StatementValues from '../components/StatementValues.vue';
import { count } from '../format';
import { t } from '../language';
import MarkedText from './MarkedText.vue';
import { OPEN_DEEDS_MAX, type Deed } from './sentences/deed';
import { capital, closed } from './sentences/marks';

const { deeds } = defineProps<{ deeds: Deed[] }>();
const isLong = computed(() => deeds.length > OPEN_DEEDS_MAX);

/** Several decisions on one case would repeat its facts. */
function notesOf(index: number): string[] {
  const before = isLong.value ? [] : (deeds[index - 1]?.notes ?? []);
  const isRepeated = (note: string) => before.includes(note) && deeds[index].asset === deeds[index - 1].asset;
  return (deeds[index].notes ?? []).flatMap((note) =>
    note && !(deeds[index].asset && isRepeated(note)) ? closed(note) : [],
  );
}
</script>

<template>
  <component :is="isLong ? 'details' : 'div'">
    <summary v-if="isLong">
      {{ t(`逐项查看（${count(deeds.length)} 项）`, `See each of the ${count(deeds.length)}`) }}
    </summary>
    <div
      v-for="(deed, index) in deeds"
      :key="index"
      :class="{ deed: !deed.isSaid || (deeds.length > 1 && notesOf(index).length) }"
    >
      <p v-if="!deed.isSaid" data-test="deed"><MarkedText :words="closed(capital(deed.does))" /></p>
      <DeedList v-if="deed.drafted" :deeds="deed.drafted" />
      <StatementValues v-if="deed.statement?.values.length" v-bind="deed.statement" />
      <ul v-if="notesOf(index).length">
        <li v-for="note in notesOf(index)" :key="note"><MarkedText :words="note" /></li>
      </ul>
    </div>
  </component>
</template>

<style scoped>
.deed {
  padding-block: 4px;
}
.deed + .deed {
  border-top: 1px solid var(--line);
}
ul {
  margin: 0;
  padding-left: 20px;
  color: var(--muted);
  font-size: 14px;
  line-height: 1.7;
}
</style>
