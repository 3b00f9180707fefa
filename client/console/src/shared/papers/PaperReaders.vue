<!-- Says who can read the papers of a task. -->
<script setup lang="ts">
import { useLoad } from '../../frame';
import { loadKeeper, type Topic } from './papers';
import { readersText } from './readers';

const { topic } = defineProps<{ topic: Topic }>();
const text = useLoad(async () => readersText(topic, await loadKeeper()));
</script>

<template>
  <p v-if="text.data" class="muted">{{ text.data }}</p>
</template>
