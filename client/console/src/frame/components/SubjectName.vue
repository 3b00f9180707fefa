<!-- What a state key stands for, as a link. -->
<script setup lang="ts">
import { computed } from 'vue';
import { t, visible, word } from '../language';
import { sectorName } from '../names';
import { recordLink } from '../route';
import FieldValue from './FieldValue.vue';

/** `field` names the label that stands beside the link, which the link must not just repeat. */
const { subject, field } = defineProps<{ subject: string; field?: string }>();
const kind = computed(() => subject.split('/')[0]);
const id = computed(() => subject.slice(kind.value.length + 1));
const title = computed(() => {
  if (kind.value === 'sector') return sectorName(id.value);
  return field && word(field) === word(kind.value) ? t('查看', 'Open') : visible(word(kind.value));
});
</script>

<template>
  <FieldValue v-if="kind === 'asset' || kind === 'organisation'" :name="kind" :value="id" />
  <span v-else-if="subject === 'network'">{{ t('全网', 'The whole network') }}</span>
  <span v-else>
    <a :href="recordLink(subject)" :title="id">{{ title }}</a>
    {{ ' ' }}<bdi :class="{ expert: kind !== 'node' }" translate="no">{{ visible(id) }}</bdi>
  </span>
</template>
