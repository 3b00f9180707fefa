<!-- How far an asset's upload has come, with the buttons that pause and continue it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { NoticeBar, sizeText, t } from '../../frame';
import { isUnderWay, pauseUpload, startUpload, uploads, type Upload } from './upload';

const { asset } = defineProps<{ asset: string }>();
const upload = computed(() => uploads.get(asset));

function sentence({ state, received, parcel: { file } }: Upload): string {
  if (state === 'waiting') return t('连接中断，正在重试…', 'The connection broke. Trying again…');
  if (state === 'running' && received === file.size) return t('正在核对指纹…', 'Checking the fingerprint…');
  const [part, whole] = [sizeText(received), sizeText(file.size)];
  return t(`已上传 ${part}，共 ${whole}`, `${part} of ${whole} uploaded`);
}
</script>

<template>
  <div v-if="upload" class="stack" data-test="upload">
    <NoticeBar v-if="upload.failure" kind="bad">{{ upload.failure }}</NoticeBar>
    <div v-else>
      <progress
        :value="upload.received"
        :max="upload.parcel.file.size"
        :aria-label="t('上传进度', 'Progress of the upload')"
      />
      <p class="muted">{{ sentence(upload) }}</p>
    </div>
    <button v-if="isUnderWay(upload)" class="button" @click="pauseUpload(asset)">{{ t('暂停', 'Pause') }}</button>
    <button v-else class="button" @click="startUpload(upload.keeper, upload.parcel)">
      {{ t('继续上传', 'Continue the upload') }}
    </button>
  </div>
</template>

<style scoped>
progress {
  width: 100%;
}
</style>
