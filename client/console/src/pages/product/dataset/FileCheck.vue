<!-- Tells a visitor whether a file is an edition of this open dataset. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { ref } from 'vue';
import { explain, get, LoadState, NoticeBar, t, useLoad } from '../../../frame';
import FileDigest from '../../../shared/forms/FileDigest.vue';

const { asset } = defineProps<{ asset: string }>();
const content = ref('');
const found = useLoad(async () =>
  content.value ? get<api.OpenFileAnswer>(`/v1/open/${asset}`, { content: content.value }) : undefined,
);
</script>

<template>
  <section class="card stack" data-test="file-check">
    <h2>{{ t('核验文件', 'Check a file') }}</h2>
    <FileDigest
      v-model="content"
      :hint="
        t(
          '将您手中的文件与提供方登记的指纹核对，文件不会上传。',
          'Compare your copy with the fingerprint that the provider registered. The file is not uploaded.',
        )
      "
    />
    <LoadState v-if="content" :of="found">
      <NoticeBar
        v-if="found.data?.allowed"
        kind="good"
        :title="
          t(`这是登记的文件：第 ${found.data.edition} 版`, `This is the registered file: edition ${found.data.edition}`)
        "
      />
      <NoticeBar
        v-else-if="found.data?.code === 'WRONG_CONTENT'"
        kind="bad"
        :title="t('这不是登记的文件', 'This is not the registered file')"
        >{{
          t(
            '它与任何一版都不一致。用表格软件重新保存也会改变文件。',
            'It matches no edition. Saving it again in a spreadsheet program also changes a file.',
          )
        }}</NoticeBar
      >
      <NoticeBar v-else-if="found.data" kind="warn" :title="t('该文件目前不予提供', 'This file is not provided now')">{{
        explain(found.data.code)
      }}</NoticeBar>
    </LoadState>
  </section>
</template>
