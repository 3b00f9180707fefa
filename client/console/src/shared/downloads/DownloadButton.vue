<!-- The download of one file in a list, with its progress and the check against its fingerprint. -->
<script setup lang="ts">
import { computed } from 'vue';
import { download, t } from '../../frame';
import { recall } from '../orders/notes';
import { arrivals, fetchFile, stopFile, type NamedSource } from './arrival';
import DifferenceNotice from './DifferenceNotice.vue';
import { reachesSellers } from './seller';

const { id, source = undefined } = defineProps<{ id: string; source?: NamedSource }>();
const emit = defineEmits<{ saved: [] }>();
const arrival = computed(() => arrivals.get(id));
const wasSaved = computed(() => arrival.value?.state === 'saved' || Boolean(recall('checked', id)));

async function start() {
  await fetchFile(id, source);
  if (arrival.value?.state === 'saved') emit('saved');
}

function keepEvidence() {
  const { name, wrong } = arrival.value ?? {};
  if (wrong) download(`${name}.rejected`, wrong.file);
}
</script>

<template>
  <div v-if="reachesSellers" class="row no-print">
    <template v-if="arrival?.state === 'running'">
      <progress
        :value="arrival.size ? arrival.received : undefined"
        :max="arrival.size"
        :aria-label="t('下载进度', 'Progress of the download')"
      />
      <button class="button" @click="stopFile(id)">{{ t('暂停', 'Pause') }}</button>
    </template>
    <template v-else>
      <DifferenceNotice :arrival="arrival" />
      <template v-if="arrival?.wrong">
        <span class="ui-mistake" role="alert">{{
          t(
            '收到的文件与该版的指纹不符，未予保存。',
            'The file differs from this edition’s fingerprint, so it was not saved.',
          )
        }}</span>
        <button class="button" @click="keepEvidence">{{ t('保存为证据', 'Keep it as evidence') }}</button>
      </template>
      <span v-else-if="arrival?.failure" class="ui-mistake" role="alert">{{ arrival.failure }}</span>
      <span v-else-if="wasSaved" class="badge good" role="status">{{
        t('已保存，指纹一致', 'Saved and checked')
      }}</span>
      <button class="button" @click="start">{{ t('下载', 'Download') }}</button>
    </template>
  </div>
</template>
