<!-- The papers of one task. With `sends`, the reader can add more. -->
<script setup lang="ts">
import { FileDrop, LoadState, NoticeBar, t, useAttempt, useLoad } from '../../frame';
import PaperItem from './PaperItem.vue';
import PaperReaders from './PaperReaders.vue';
import { loadKeeper, loadPapers, sendPaper, type Topic } from './papers';

const { topic } = defineProps<{ topic: Topic; sends?: boolean }>();
const keeper = useLoad(loadKeeper);
const papers = useLoad(() => loadPapers(topic), { live: true });
const { busy, failure, attempt } = useAttempt();

async function send(files: File[]) {
  for (const file of files) await sendPaper(topic, file);
}
</script>

<template>
  <div class="stack">
    <LoadState :of="papers">
      <PaperItem v-for="paper in papers.data" :key="paper.sender + paper.name" :paper="paper" />
    </LoadState>
    <p v-if="busy" role="status">{{ t('正在上传…', 'Uploading…') }}</p>
    <FileDrop
      v-else-if="sends && keeper.data"
      multiple
      :label="t('添加材料', 'Add a file')"
      @files="attempt(() => send($event))"
    />
    <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
    <PaperReaders :topic="topic" />
  </div>
</template>
