<!-- One button for each action. -->
<script setup lang="ts">
import { useAttempt } from '../../frame';
import { ElButton } from '../../frame/widgets';
import { startAction, type Action } from './form';

defineProps<{ actions: Action[] }>();
const { busy, failure, attempt } = useAttempt();
</script>

<template>
  <div class="desk-actions no-print">
    <ElButton
      v-for="one in actions"
      :key="one.label"
      :type="one.primary ? 'primary' : 'default'"
      :aria-busy="busy"
      @click="attempt(() => startAction(one))"
    >
      {{ one.label }}
    </ElButton>
    <slot />
    <p v-if="failure" class="desk-mistake" role="alert">{{ failure }}</p>
  </div>
</template>
