<!-- Says who can read the papers of a task. -->
<script setup lang="ts">
import { useLoad } from '../../frame';
import { loadKeeper, type Topic } from './papers';
import { readersText } from './readers';

defineProps<{ topic: Topic }>();
const found = useLoad(async () => ({ keeper: await loadKeeper() }));
</script>

<template>
  <p v-if="found.data" class="muted">{{ readersText(topic, found.data.keeper) }}</p>
</template>
