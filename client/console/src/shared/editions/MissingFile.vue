<!-- Tells a seller that its service lacks a file, and takes that file. -->
<script setup lang="ts">
import { ref } from 'vue';
import { editionText, FileDrop, get, NoticeBar, t, useAttempt } from '../../frame';
import { loadEdition } from '../records/editions';
import type { Asset } from '../records/records';
import { canDeliver } from '../selling/delivery';
import { storeFile } from '../selling/local';

/** `edition` is 0 for an asset without editions. */
const { asset, edition } = defineProps<{ asset: string; edition: number }>();
const { busy, failure, attempt } = useAttempt();
const storedPart = ref(0);
const isStored = ref(false);

async function store(file: File) {
  const { content } = edition ? await loadEdition(asset, edition) : (await get<Asset>(`/v1/assets/${asset}`)).asset;
  await storeFile(asset, content, file, (part) => (storedPart.value = part), 'editions');
  isStored.value = true;
}

const what = () => (edition ? editionText(edition) : t('该文件', 'the file'));
</script>

<template>
  <NoticeBar v-if="isStored" kind="good">{{
    t('文件已放回。交付服务稍后会取消标注。', 'The file is back. Your service removes the mark shortly.')
  }}</NoticeBar>
  <NoticeBar v-else kind="warn" :title="t(`贵方的交付服务缺少${what()}`, `Your delivery service lacks ${what()}`)">
    <progress v-if="busy" :value="storedPart" :aria-label="t('正在存入', 'Storing the file')" />
    <FileDrop
      v-else-if="canDeliver"
      :label="t('重新选择该文件', 'Choose that file again')"
      @file="attempt(() => store($event))"
    />
    <p v-if="failure" class="desk-mistake" role="alert">{{ failure }}</p>
  </NoticeBar>
</template>
