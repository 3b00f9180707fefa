<!-- The gist of an order's dispute, for other pages. It shows nothing for an order without a complaint. -->
<script setup lang="ts">
import { computed } from 'vue';
import { dateTime, link, NoticeBar, t, useLoad, visible } from '../../frame';
import { outcomeOf, wasDisputed } from '../../frame/refunds';
import { loadPapers } from '../papers/papers';
import { loadCase, outcomeText, stageName, stageOf } from './dispute';
import { nextBeats } from './story';

const { order, live = false } = defineProps<{ order: string; live?: boolean }>();
const found = useLoad(() => loadCase(order), { live });
const hasCase = computed(() => Boolean(found.data && wasDisputed(found.data)));
const files = useLoad(async () =>
  (hasCase.value ? await loadPapers(`order/${order}`) : []).filter(({ kept }) => kept).map(({ file }) => visible(file)),
);
const stage = computed(() => found.data && stageOf(found.data));
const outcome = computed(() => found.data && outcomeOf(found.data));
const next = computed(() => {
  const beat = found.data && nextBeats(found.data).find(({ state }) => state === 'now');
  if (!beat) return '';
  const due = Number(beat.ms) ? t(`，截止 ${dateTime(beat.ms)}`, ` (deadline ${dateTime(beat.ms)})`) : '';
  return t(`下一步：${beat.title}${due}。`, `Next: ${beat.title}${due}.`);
});
</script>

<template>
  <NoticeBar v-if="stage && found.data && hasCase" :kind="outcome ? 'info' : 'warn'" :title="stageName(stage)">
    <p v-if="found.data.dispute?.complaint?.reason">
      {{ t('投诉理由：', 'The complaint: ') }}<q translate="no">{{ visible(found.data.dispute.complaint.reason) }}</q>
    </p>
    <p v-if="files.data?.length">
      {{ t('所附材料：', 'Papers: ') }}<span translate="no">{{ files.data.join(t('、', ', ')) }}</span>
    </p>
    <p v-if="outcome">{{ outcomeText(outcome) }}</p>
    <p v-if="next">{{ next }}</p>
    <a :href="link('dispute', order)">{{ t('查看争议', 'Open the case') }}</a>
  </NoticeBar>
</template>
