<!-- An asset's way to the market, beside its delivery and its sample. It finishes what the form began. -->
<script setup lang="ts">
import { computed, watch } from 'vue';
import { hasRules6, LoadState, NoticeBar, revision, useAttempt, useLoad } from '../../../frame';
import AssetInspection from '../../../shared/inspection/AssetInspection.vue';
import { myId } from '../../../shared/records/records';
import FileRequests from '../../../shared/reviews/FileRequests.vue';
import { mayHaveSample } from '../../../shared/samples/consent';
import HolderList from '../provision/HolderList.vue';
import ProviderPanel from '../provision/ProviderPanel.vue';
import SaleSteps from './SaleSteps.vue';
import { hasServices } from '../../../shared/selling/delivery';
import DeliveryCard from './DeliveryCard.vue';
import { handOver, takeHandover } from '../../../shared/selling/handover';
import { awaitsDesensitising, saleState } from '../../../shared/selling/way';
import SampleCard from './SampleCard.vue';
import { loadProgress } from './steps';

const { code } = defineProps<{ code: string }>();
const progress = useLoad(() => loadProgress(code), { live: true });
const way = computed(() => progress.data?.way);
// Personal data is sold only as the desensitised file, which has another fingerprint.
const content = computed(() => {
  const asset = way.value?.asset;
  if (way.value?.provision?.entrusting) return asset?.content;
  if (way.value && awaitsDesensitising(way.value)) return '';
  return !asset || (asset.source_class === 'PERSONAL_DATA' && !asset.desensitised) ? '' : asset.content;
});
const isSeller = computed(() => way.value?.seller === myId());
const isWithdrawn = computed(() => way.value && saleState(way.value).name === 'withdrawn');
const handover = takeHandover(code);
const { failure, attempt } = useAttempt();

if (handover) void attempt(() => handOver(code, handover));
// Only this tab reads at every block, and the other tabs must not contradict it.
watch(
  way,
  (now, before) =>
    before &&
    (now?.listing !== before.listing || now?.on_sale !== before.on_sale || now?.obtainable !== before.obtainable) &&
    revision.value++,
);
</script>

<template>
  <LoadState :of="progress">
    <div v-if="progress.data && way" class="split">
      <div class="stack">
        <FileRequests :asset="code" /><SaleSteps :progress="progress.data" />
        <ProviderPanel
          v-if="way.provision && way.owners.includes(myId())"
          :entry="progress.data.entry"
          :takes-applications="way.provision.way !== 'open' && !way.provision.entrusting"
        />
        <HolderList v-else-if="hasRules6() && way.owners.includes(myId())" :code="code" />
        <AssetInspection
          v-if="isSeller || way.owners.includes(myId())"
          :code="code"
          :asset="way.asset"
          :is-provided="Boolean(way.provision) || isWithdrawn"
        />
      </div>
      <div v-if="hasServices && content" class="stack">
        <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
        <DeliveryCard
          v-if="isSeller"
          :code="code"
          :content="content"
          :is-withdrawn="isWithdrawn"
          :is-provided="Boolean(way.provision)"
        />
        <SampleCard
          v-if="!way.provision && !isWithdrawn && mayHaveSample(way.asset) && (isSeller || way.owners.includes(myId()))"
          :way="way"
          :suggested="handover?.sample"
        />
      </div>
    </div>
  </LoadState>
</template>
