<!-- Shows the progress or the error of a useLoad, and its slot once there is data. -->
<script setup lang="ts">
import { errorText, t } from '../language';
import { Problem } from '../ledger';
import type { Load } from '../load';
import { me } from '../state';
import NoticeBar from './NoticeBar.vue';
import SignInPrompt from './SignInPrompt.vue';

defineProps<{ of: Load<unknown> }>();
</script>

<template>
  <SignInPrompt v-if="!me && of.error instanceof Problem && of.error.status === 401" />
  <NoticeBar v-else-if="of.error" kind="bad">
    <div class="page-head">
      <span :title="of.error instanceof Problem ? of.error.detail : undefined">{{ errorText(of.error) }}</span>
      <button class="button" type="button" :disabled="of.loading" @click="of.reload()">
        {{ t('重试', 'Try again') }}
      </button>
    </div>
  </NoticeBar>
  <slot v-if="of.data !== undefined" />
  <p v-else-if="of.loading" class="muted" role="status" aria-busy="true">{{ t('正在读取…', 'Loading…') }}</p>
</template>
