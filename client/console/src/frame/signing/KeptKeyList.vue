<!-- One button for each key that this browser keeps. -->
<script setup lang="ts">
import { go, NoticeBar, partyName, status, t, useAttempt, useLoad, visible } from '..';
import { signInKept } from './kept-keys';
import { keptKeys, type KeptKey } from './key-store';

const emit = defineEmits<{ chosen: [] }>();
const keys = useLoad(() => keptKeys(status.value?.chain_id));
const { busy, failure, attempt } = useAttempt();

async function choose(kept: KeptKey) {
  if (kept.label) await signInKept(kept);
  else go('settings', `team/${kept.organisation}`);
  emit('chosen');
}
</script>

<template>
  <div v-if="keys.data?.length" class="stack">
    <h3>{{ t('本浏览器保存的密钥', 'Keys in this browser') }}</h3>
    <button
      v-for="kept in keys.data"
      :key="kept.id"
      class="button large input"
      type="button"
      translate="no"
      :disabled="busy"
      @click="attempt(() => choose(kept))"
    >
      {{ partyName(kept.organisation) }} · {{ visible(kept.label ?? t('新密钥', 'New key')) }}
    </button>
    <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
    <h3>{{ t('或使用密钥文件', 'Or use a key file') }}</h3>
  </div>
</template>
