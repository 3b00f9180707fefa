<!-- Warns a seller whose sample shows columns that its file lacks. -->
<script setup lang="ts">
import { NoticeBar, t } from '../../frame';
import { sampleMisfit } from '../inspection/differences';
import type { Inspection } from '../inspection/result';

defineProps<{ sample?: Inspection; whole?: Inspection }>();
</script>

<template>
  <NoticeBar v-for="sentence in sample && whole ? sampleMisfit(sample, whole) : []" :key="sentence" kind="warn">
    <p translate="no">{{ sentence }}</p>
    <p>{{ t('买方会得知这一点，并可投诉。', 'Buyers will be told so, and can complain.') }}</p>
  </NoticeBar>
</template>
