<!-- The first rows of an open table, as its delivery service reads them. Other files show nothing. -->
<script setup lang="ts">
import { count, LoadState, t, useLoad } from '../../../frame';
import { reachesSellers } from '../../../shared/downloads/seller';
import SampleTable from '../../../shared/samples/SampleTable.vue';

interface Preview {
  columns?: string[];
  rows: string[][];
  downloads: string;
}

// BOUND: the provider chooses the length, and the forwarder sends no more than it announced.
const PREVIEW_BYTES_MAX = 1 << 20;
const { path } = defineProps<{ path: string }>();
const preview = useLoad(async (): Promise<Preview | undefined> => {
  if (!reachesSellers.value) return undefined;
  const answer = await fetch(`${path}?preview`).catch(() => undefined);
  if (answer?.ok && Number(answer.headers.get('Content-Length')) <= PREVIEW_BYTES_MAX) return answer.json();
  await answer?.body?.cancel();
  throw new Error(t('交付服务暂时无法显示该文件。', 'The delivery service does not show this file now.'));
});
</script>

<template>
  <LoadState :of="preview">
    <section v-if="preview.data?.columns?.length" class="card" data-test="first-rows">
      <h2>{{ t('数据预览', 'First rows') }}</h2>
      <SampleTable :rows="[preview.data.columns, ...preview.data.rows]" />
      <p class="muted">{{ t('下载次数：', 'Downloads: ') }}{{ count(preview.data.downloads) }}</p>
    </section>
  </LoadState>
</template>
