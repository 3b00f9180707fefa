<script setup lang="ts">
// One asset's products, holders and deals.
import type { api } from '@sanquan/client';
import { LoadState, NoticeBar, SignInPrompt, get, me, t, useLoad } from '../../frame';
import ActionDialog from '../forms/ActionDialog.vue';
import ProvenancePicture from '../provenance/ProvenancePicture.vue';
import DealTable from './DealTable.vue';
import HolderTable from './HolderTable.vue';

const props = defineProps<{ code: string; content?: string }>();
const path = `/v1/assets/${encodeURIComponent(props.code)}`;
const trace = useLoad(() => get<api.Trace>(`${path}/trace`, { content: props.content }));
const provenance = useLoad(() => get<api.Provenance>(`${path}/provenance`));
</script>

<template>
  <LoadState :of="trace">
    <div v-if="trace.data" class="stack">
      <SignInPrompt v-if="!me" />
      <DealTable :trace="trace.data" />
      <section class="card" data-test="holders">
        <h2>{{ t('当前持有方', 'Who holds it today') }}</h2>
        <HolderTable v-for="one in [trace.data.asset, ...trace.data.products]" :key="one.code" :asset="one" />
        <NoticeBar v-if="trace.data.products_left_off">{{
          t('衍生产品可能不全。', 'Some products may be missing.')
        }}</NoticeBar>
      </section>
      <section class="card">
        <h2>{{ t('来源与去向', 'Where it went') }}</h2>
        <LoadState :of="provenance"
          ><ProvenancePicture v-if="provenance.data" :provenance="provenance.data"
        /></LoadState>
      </section>
    </div>
  </LoadState>
  <ActionDialog />
</template>
