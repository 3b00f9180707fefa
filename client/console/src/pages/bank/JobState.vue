<!-- How far a job is, or why it failed. -->
<script setup lang="ts">
import { NoticeBar, t } from '../../frame';
import { capital } from '../../frame/signing/sentences/marks';
import { progress } from './jobs';

defineProps<{ busy: boolean; failure: string }>();
</script>

<template>
  <p v-if="busy" class="muted" role="status" aria-busy="true">{{ progress || t('正在处理…', 'Working…') }}</p>
  <NoticeBar v-else-if="failure" kind="bad">{{ capital(failure) }}</NoticeBar>
</template>
