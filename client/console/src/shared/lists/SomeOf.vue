<!-- Hands its slot the beginning of a long list, and more on request. -->
<script setup lang="ts" generic="T">
import { ref } from 'vue';
import { count, t } from '../../frame';
import { ElButton } from '../../frame/widgets';

const { step = 20 } = defineProps<{ items: T[]; step?: number }>();
const steps = ref(1);
</script>

<template>
  <slot :shown="items.slice(0, steps * step)" />
  <p v-if="items.length > steps * step">
    <ElButton @click="steps++">{{
      t(`显示更多（共 ${count(items.length)} 项）`, `Show more (${count(items.length)} in all)`)
    }}</ElButton>
  </p>
</template>
