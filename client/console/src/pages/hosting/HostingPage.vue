<!-- Hosted files: what hosts keep for the reader, also after it has left them. -->
<script setup lang="ts">
import { link, LoadState, may, me, portal, PowerNotice, SignInPrompt, t, useLoad } from '../../frame';
import { loadHosts } from '../../shared/downloads/reach';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import '../../shared/forms/desk.css';
import { canDeliver, loadArrangement } from '../../shared/selling/delivery';
import NodeNotice from '../../shared/selling/NodeNotice.vue';
import HostShelf from './HostShelf.vue';

const found = useLoad(async () => {
  if (!me.value) return undefined;
  const [{ host, hosted }, offers] = await Promise.all([loadArrangement(), loadHosts()]);
  return { host, hosted, hosts: new Set([...(host ? [host] : []), ...offers.map((one) => one.organisation)]) };
});
</script>

<template>
  <div class="stack">
    <div class="page-head">
      <h1>{{ t('托管文件', 'Hosted files') }}</h1>
      <a v-if="may('sell')" :href="link('sell')">{{ t('出售数据', 'Sell data') }}</a>
    </div>
    <SignInPrompt v-if="!me" />
    <NodeNotice v-else-if="!canDeliver" />
    <PowerNotice v-else-if="!may('sell') && !may('publish')" power="sell" />
    <LoadState v-else :of="found">
      <template v-if="found.data">
        <p v-if="!found.data.host">{{ t('目前没有托管方代贵方交付。', 'No host delivers for you now.') }}</p>
        <HostShelf
          v-for="host in found.data.hosts"
          :key="me.id + host"
          :host="host"
          :hosted="host === found.data.host ? found.data.hosted : []"
          :always="host === (found.data.host ?? portal?.host)"
        />
      </template>
    </LoadState>
    <ActionDialog />
  </div>
</template>
