<!-- The files that a host keeps of one asset. The host knows only their fingerprints, so the ledger names them. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed, ref } from 'vue';
import { AssetName, get, link, may, sizeText, t, useLoad, visible } from '../../../frame';
import DownloadButton from '../../../shared/downloads/DownloadButton.vue';
import { editionsPath } from '../../../shared/records/editions';
import { RECORDS_MAX } from '../../../shared/records/records';
import { removeHosted, storagePath, type HostedFile } from '../../../shared/selling/host';
import DeleteButton from './DeleteButton.vue';

const STEP = 10;
const EDITIONS_PER_READ = 100;

const { host, asset, files } = defineProps<{
  host: string;
  asset: string;
  files: HostedFile[];
  isDelivered: boolean;
}>();
const shown = ref(STEP);

const editions = useLoad(async () => {
  const all: api.Edition[] = [];
  for (let before: number | undefined; before !== 1 && all.length < RECORDS_MAX; ) {
    const page = await get<api.EditionPage>(editionsPath(asset), { newest: true, before, limit: EDITIONS_PER_READ });
    all.push(...page.editions);
    before = page.editions.at(-1)?.number ?? 1;
  }
  return new Map(all.map((edition) => [edition.content, edition]));
});

const rows = computed(() =>
  files
    .map((file) => ({ file, edition: editions.data?.get(file.content) }))
    .sort((a, b) => (b.edition?.number ?? 0) - (a.edition?.number ?? 0)),
);

function titleOf({ kind }: HostedFile, edition?: api.Edition): string {
  if (kind === 'sample') return t('样例', 'Sample');
  if (kind === 'unfinished') return t('未传完的文件', 'Unfinished upload');
  return edition ? t(`第 ${edition.number} 版`, `Edition ${edition.number}`) : t('文件', 'File');
}

const sourceOf = ({ content }: HostedFile, named?: api.Edition) => ({
  ...{ seller: host, asset, content, named },
  target: storagePath('files', asset, content),
});

const warning = () =>
  t('重新上传之前，客户将无法下载该文件。', 'Your customers cannot download this file until you upload it again.');
</script>

<template>
  <div class="hosted">
    <div class="page-head">
      <strong><AssetName :code="asset" /></strong>
      <span v-if="!isDelivered" class="badge warn">{{ t('已停止交付', 'No longer delivered') }}</span>
      <a v-if="may('sell')" :href="link('product', asset, { tab: 'sale' })">{{
        t('交付与样例', 'Delivery and sample')
      }}</a>
    </div>
    <p v-if="!files.length" class="muted">{{ t('尚未上传文件。', 'No file has been uploaded.') }}</p>
    <div
      v-for="{ file, edition } in rows.slice(0, shown)"
      :key="file.kind + file.content"
      class="row file"
      data-test="hosted"
    >
      <span class="about">
        {{ titleOf(file, edition) }} <bdi translate="no">{{ visible(edition?.name ?? '') }}</bdi>
        <span class="muted"> · {{ sizeText(Number(file.size)) }}</span>
      </span>
      <DownloadButton
        v-if="file.kind === 'file'"
        :id="`${host}/${asset}/${file.content}`"
        :source="sourceOf(file, edition)"
      />
      <DeleteButton
        :label="t('删除', 'Delete')"
        :warning="isDelivered && file.kind === 'file' ? warning() : undefined"
        :remove="() => removeHosted(host, file)"
      />
    </div>
    <button v-if="rows.length > shown" class="button" @click="shown += 10 * STEP">
      {{ t('显示更多', 'Show more') }}
    </button>
  </div>
</template>

<style scoped>
.hosted {
  width: 100%;
}
.file {
  margin-top: 8px;
  padding-top: 8px;
  border-top: 1px solid var(--line);
}
.about {
  flex: 1 1 8em;
  overflow-wrap: anywhere;
}
</style>
