<!-- An asset's way to the market, beside its delivery and its sample. It finishes what the form began. -->
<script setup lang="ts">
import { computed, watch, watchEffect } from 'vue';
import { LoadState, NoticeBar, useAttempt, useLoad } from '../../frame';
import { pending } from '../../frame/signing/transact';
import { opened, startAction } from '../forms/form';
import AssetInspection from '../inspection/AssetInspection.vue';
import { myId } from '../records/records';
import FileRequests from '../reviews/FileRequests.vue';
import { mayHaveSample } from '../samples/consent';
import AssetSteps from './AssetSteps.vue';
import { hasServices } from './delivery';
import DeliveryCard from './DeliveryCard.vue';
import { handOver, takeHandover } from './handover';
import { keepPlan } from './plan';
import SampleCard from './SampleCard.vue';
import { loadProgress } from './steps';

const { code } = defineProps<{ code: string }>();
const progress = useLoad(() => loadProgress(code), { live: true });
const way = computed(() => progress.data?.way);
// Personal data is delivered only as the desensitised file, which has another fingerprint.
const content = computed(() => {
  const asset = way.value?.asset;
  return !asset || (asset.source_class === 'PERSONAL_DATA' && !asset.desensitised) ? '' : asset.content;
});
const isSeller = computed(() => way.value?.seller === myId());
const handover = takeHandover(code);
const { busy, failure, attempt } = useAttempt();

watch(way, () => handover && attempt(() => handOver(code, content.value, handover)), { once: true });

// Each signature is proposed once. After a "no", its button stays in the line.
const proposed = new Set<string>();
watchEffect(
  () => {
    const move = progress.data?.move;
    if (!move || busy.value || pending.value || opened.value || proposed.has(move.step)) return;
    proposed.add(move.step);
    void startAction(move.action);
  },
  { flush: 'post' },
);
watch(
  () => way.value?.listing,
  (listing) => listing && keepPlan(code),
);
</script>

<template>
  <LoadState :of="progress">
    <div v-if="progress.data && way" class="split">
      <div class="stack">
        <FileRequests :asset="code" /><AssetSteps :progress="progress.data" />
        <AssetInspection v-if="isSeller || way.owners.includes(myId())" :code="code" :asset="way.asset" />
      </div>
      <div v-if="hasServices && content" class="stack">
        <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
        <DeliveryCard v-if="isSeller" :code="code" :content="content" />
        <SampleCard
          v-if="mayHaveSample(way.asset) && (isSeller || way.owners.includes(myId()))"
          :way="way"
          :suggested="handover?.sample"
        />
      </div>
    </div>
  </LoadState>
</template>
