<!-- Deletes at a host after a second click. No signing dialogue asks, because the ledger has no part in it. -->
<script setup lang="ts">
import { ref } from 'vue';
import { NoticeBar, revision, t, useAttempt } from '../../../frame';

const { remove } = defineProps<{ label: string; warning?: string; remove: () => Promise<unknown> }>();
const isAsking = ref(false);
const { busy, failure, attempt } = useAttempt();

async function confirm() {
  await remove();
  isAsking.value = false;
  revision.value++;
}
</script>

<template>
  <NoticeBar v-if="isAsking" kind="warn" :title="t('删除后无法恢复', 'This cannot be undone')">
    <p v-if="warning">{{ warning }}</p>
    <div class="row">
      <button class="button" :disabled="busy" @click="attempt(confirm)">{{ t('确认删除', 'Delete for good') }}</button>
      <button class="button" @click="isAsking = false">{{ t('取消', 'Cancel') }}</button>
    </div>
    <p v-if="failure" class="ui-mistake" role="alert">{{ failure }}</p>
  </NoticeBar>
  <button v-else class="button" @click="isAsking = true">{{ label }}</button>
</template>
