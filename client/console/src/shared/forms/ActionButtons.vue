<!-- One button for each action. -->
<script setup lang="ts">
import { useAttempt } from '../../frame';
import { ElButton } from '../../frame/widgets';
import { startAction, type Action } from './form';

defineProps<{ actions: Action[] }>();
const { busy, failure, attempt } = useAttempt();

/** Each row of a list has the same buttons, and what was typed for one row must not appear for another. */
function placeOf({ target }: Event): string | undefined {
  const row = (target as Element).closest('li, tr, article, .notice, .card');
  return row ? [row.textContent, ...Array.from(row.querySelectorAll('a'), ({ hash }) => hash)].join() : undefined;
}
</script>

<template>
  <div class="ui-actions no-print">
    <ElButton
      v-for="one in actions"
      :key="one.label"
      :type="one.primary ? 'primary' : 'default'"
      :aria-busy="busy"
      @click="attempt(() => startAction(one, placeOf($event)))"
    >
      {{ one.label }}
    </ElButton>
    <slot />
    <p v-if="failure" class="ui-mistake" role="alert">{{ failure }}</p>
  </div>
</template>
