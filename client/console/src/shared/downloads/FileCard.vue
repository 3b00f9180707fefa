<!-- The buyer's file: its download with progress, the check against the fingerprint, or why there is no download. -->
<script setup lang="ts">
import { computed } from 'vue';
import { download, NoticeBar, sizeText, t } from '../../frame';
import { arrivals, fetchFile, stopFile, type NamedSource } from './arrival';
import DifferenceNotice from './DifferenceNotice.vue';
import NoForwarder from './NoForwarder.vue';
import { reachesSellers } from './seller';
import { sweep } from './spool';
import { recall } from '../orders/notes';

/** `id` is an order, or the code of an asset that the reader has bought outright. With a `source`, it is any name. */
const { id } = defineProps<{
  id: string;
  hasService: boolean;
  mayComplain?: boolean;
  isOptional?: boolean;
  source?: NamedSource;
}>();
const arrival = computed(() => arrivals.get(id));
const wasSaved = computed(() => arrival.value?.state === 'saved' || Boolean(recall('checked', id)));

function buttonText(): string {
  if (arrival.value?.state === 'stopped') return t('继续下载', 'Continue the download');
  return wasSaved.value || arrival.value ? t('重新下载', 'Download again') : t('下载文件', 'Download the file');
}

function keepEvidence() {
  const { name, wrong } = arrival.value ?? {};
  if (wrong) download(`${name}.rejected`, wrong.file);
}

void sweep();
</script>

<template>
  <section class="card stack">
    <h2>{{ t('数据文件', 'Your file') }}</h2>
    <p v-if="!hasService">
      {{
        t(
          '卖方未开通下载服务，将通过其他途径发送文件。收到后点击验收，本页会将其与登记的指纹核对。',
          'The seller has no download service, and sends the file in another way. When you accept, this page checks it against the registered fingerprint.',
        )
      }}
    </p>
    <NoForwarder v-else-if="!reachesSellers" />
    <template v-else-if="arrival?.state === 'running'">
      <div>
        <progress
          :value="arrival.size ? arrival.received : undefined"
          :max="arrival.size"
          :aria-label="t('下载进度', 'Progress of the download')"
        />
        <p class="muted">
          {{
            arrival.size
              ? t(
                  `已接收 ${sizeText(arrival.received)}，共 ${sizeText(arrival.size)}`,
                  `${sizeText(arrival.received)} of ${sizeText(arrival.size)}`,
                )
              : t('正在向卖方索取文件…', 'Asking the seller for the file…')
          }}
        </p>
      </div>
      <button class="button" @click="stopFile(id)">{{ t('暂停', 'Pause') }}</button>
    </template>
    <template v-else>
      <DifferenceNotice :arrival="arrival" :may-complain="mayComplain" />
      <NoticeBar
        v-if="arrival?.state === 'saved'"
        :kind="arrival.differences?.length ? 'info' : 'good'"
        :title="t('文件与登记的指纹一致', 'The file matches the registered fingerprint')"
      >
        <bdi translate="no">{{ arrival.name }}</bdi> · {{ sizeText(arrival.size) }} ·
        {{ t('请在浏览器的下载内容中查看', 'in your browser’s downloads') }}
      </NoticeBar>
      <NoticeBar
        v-else-if="arrival?.wrong"
        kind="bad"
        :title="t('收到的不是登记的文件，未予保存', 'This is not the registered file, so it was not saved')"
      >
        <p v-if="mayComplain">
          {{
            t(
              '请勿验收。请在期限内投诉，否则卖方仍会收款。',
              'Do not accept it. Complain before the deadline, or the seller is paid.',
            )
          }}
        </p>
        <button class="button" @click="keepEvidence">{{ t('保存为证据', 'Keep it as evidence') }}</button>
      </NoticeBar>
      <NoticeBar v-else-if="arrival?.failure" kind="bad" :title="arrival.failure">
        {{ t('重试不会重复扣款。', 'Trying again never charges you twice.') }}
      </NoticeBar>
      <p v-else-if="arrival">{{ t('下载已暂停。', 'The download is paused.') }}</p>
      <p v-else-if="isOptional" class="muted">
        {{
          t(
            '现有许可已包含此文件，续订无须再次下载。',
            'Your running licence includes this file, so the renewal needs no download.',
          )
        }}
      </p>
      <p v-else class="muted">
        {{
          wasSaved
            ? t(
                '此浏览器已下载该文件，并核对过指纹。',
                'This browser has downloaded the file and checked its fingerprint.',
              )
            : t(
                '文件来自卖方或其代存方，与登记的指纹核对无误后才会保存。',
                'The file comes from the seller or its host, and is saved only if it matches the registered fingerprint.',
              )
        }}
      </p>
      <button
        class="button"
        :class="{ primary: !wasSaved && !isOptional }"
        data-test="download"
        @click="fetchFile(id, source)"
      >
        {{ buttonText() }}
      </button>
    </template>
  </section>
</template>

<style scoped>
progress {
  width: 100%;
}
.notice .button {
  margin-top: 6px;
}
</style>
