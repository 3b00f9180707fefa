<!-- Tells a seller that its host or its own service lacks a file, and takes that file. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { ref } from 'vue';
import { editionText, FileDrop, get, link, NoticeBar, t, useAttempt, useLoad } from '../../frame';
import { loadEdition } from '../records/editions';
import { findKeeper } from '../selling/delivery';
import { storeFile } from '../selling/upload';

/** `edition` is 0 for an asset without editions. */
const { asset, edition } = defineProps<{ asset: string; edition: number }>();
const { busy, failure, attempt } = useAttempt();
const keeper = useLoad(() => findKeeper(asset));
const storedPart = ref(0);
const isStored = ref(false);

async function store(file: File) {
  if (!keeper.data) return;
  const { content } = edition ? await loadEdition(asset, edition) : (await get<api.Asset>(`/v1/assets/${asset}`)).asset;
  await storeFile(keeper.data, { asset, content, file, isEdition: true }, (part) => (storedPart.value = part));
  isStored.value = true;
}

const what = () => (edition ? editionText(edition) : t('该文件', 'the file'));
</script>

<template>
  <NoticeBar v-if="isStored" kind="good">{{
    t('文件已放回，稍后即恢复销售。', 'The file is back. The sale resumes shortly.')
  }}</NoticeBar>
  <NoticeBar
    v-else
    kind="warn"
    :title="t(`${what()}缺失，无法交付`, `Buyers cannot get ${what()}, because it is missing`)"
  >
    <progress v-if="busy" :value="storedPart" :aria-label="t('正在存入', 'Storing the file')" />
    <FileDrop
      v-else-if="keeper.data"
      :label="t('重新选择该文件', 'Choose that file again')"
      @file="attempt(() => store($event))"
    />
    <a v-else :href="link('product', asset, { tab: 'sale' })">{{ t('交付与样例', 'Delivery and sample') }}</a>
    <p v-if="failure" class="ui-mistake" role="alert">{{ failure }}</p>
  </NoticeBar>
</template>
