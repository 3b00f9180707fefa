<!-- One button for each action. An action with nothing to ask or show goes straight to the signing dialogue. -->
<script setup lang="ts">
import { ElButton } from 'element-plus';
import { askSignIn, me, useAttempt } from '../../../frame';
import { opened, send, type Action } from './form';

defineProps<{ actions: Action[] }>();
const { busy, failure, attempt } = useAttempt();

async function start({ label, open }: Action) {
  if (!me.value) return askSignIn();
  const form = await open();
  if (!form) return;
  if (form.fields || form.record || form.drafted) opened.value = { title: label, form };
  else await send(form);
}
</script>

<template>
  <div class="desk-actions no-print">
    <ElButton
      v-for="one in actions"
      :key="one.label"
      :type="one.primary ? 'primary' : 'default'"
      :aria-busy="busy"
      @click="attempt(() => start(one))"
    >
      {{ one.label }}
    </ElButton>
    <slot />
    <p v-if="failure" class="desk-mistake" role="alert">{{ failure }}</p>
  </div>
</template>
