<!-- What an exchange should know before it approves a listing: whether it pays the tariff, and whether its data can be reached. -->
<script lang="ts">
// The rows of a list take turns. Otherwise a few silent services would hold all of the browser's connections.
let lastTurn: Promise<unknown> = Promise.resolve();
</script>

<script setup lang="ts">
import type { api } from '@sanquan/client';
import { onUnmounted } from 'vue';
import { get, NoticeBar, t, useLoad } from '../../frame';
import { loadTariffs, lowFeeText } from '../../frame/tariffs';
import { loadReach } from '../downloads/reach';
import ReachState from '../downloads/ReachState.vue';
import { loadListing } from '../records/records';

const { listing, isInList } = defineProps<{ listing: string; isInList?: boolean }>();
let isGone = false;
onUnmounted(() => (isGone = true));

const lowFee = useLoad(async () => {
  const [{ terms, calls }, tariffs] = await Promise.all([loadListing(listing), loadTariffs()]);
  return lowFeeText(tariffs, { ...terms, calls });
});

async function probe() {
  if (isGone) return undefined;
  const { seller, terms, calls } = await loadListing(listing);
  const { asset, dataset } = await get<api.Asset>(`/v1/assets/${encodeURIComponent(terms.asset)}`);
  // A service finds the edition of a series, and the description of an API, by itself.
  return loadReach(seller, terms.asset, calls || dataset?.dataset?.real_time ? '' : asset.content);
}

const reach = useLoad(() => (isInList ? (lastTurn = lastTurn.then(probe, probe)) : probe()));
</script>

<template>
  <div class="checks" data-test="checks">
    <NoticeBar v-if="lowFee.data" kind="warn" :title="lowFee.data" />
    <ReachState v-if="reach.data" :reach="reach.data" />
    <span v-else-if="reach.loading" class="muted">{{ t('正在检查数据能否获取…', 'Trying to reach the data…') }}</span>
    <NoticeBar
      v-if="lowFee.error || reach.error"
      kind="warn"
      :title="t('未能完成检查，请刷新重试', 'The checks failed. Refresh to try again')"
    />
  </div>
</template>

<style scoped>
.checks {
  display: grid;
  gap: 8px;
  margin-top: 8px;
}
</style>
