<script setup lang="ts">
// Saves all pages of a table as CSV for people: names and titles first, then identifiers, and last the height and state root.
import { onUnmounted, ref } from 'vue';
import { type Query, download, getResponse, language, t, useAttempt } from '../../frame';
import { ElButton } from '../../frame/widgets';

const props = defineProps<{ name: string; path: string; query: Query }>();
const page = ref(0);
const { busy, failure, attempt } = useAttempt();
let isGone = false;
onUnmounted(() => (isGone = true));

async function save(): Promise<void> {
  const query: Query = { ...props.query, format: 'words', lang: language.value };
  const name = `${props.name}-${[query.from, query.to].filter(Boolean).join('-') || 'all'}.csv`;
  const parts: Blob[] = [];
  page.value = 0;
  do {
    page.value++;
    const response = await getResponse(props.path, query);
    parts.push(await response.blob());
    if (isGone) return;
    query.cursor = response.headers.get('X-Sanquan-Next-Cursor') ?? '';
  } while (query.cursor);
  download(name, new Blob(parts), 'text/csv');
}
</script>

<template>
  <ElButton class="no-print" :loading="busy" @click="attempt(save)">
    <template v-if="busy && page > 1">{{ t(`正在读取第 ${page} 页`, `Reading page ${page}`) }}</template>
    <slot v-else />
  </ElButton>
  <span v-if="failure" role="alert">{{ t('导出失败：', 'The export failed: ') }}{{ failure }}</span>
</template>
