<!-- Hosted files: what hosts keep for the reader, also after it has left them. -->
<script setup lang="ts">
import { LoadState, may, portal, PowerNotice, t, useLoad } from '../../../frame';
import { loadHosts } from '../../../shared/downloads/reach';
import { canDeliver, loadArrangement } from '../../../shared/selling/delivery';
import NodeNotice from '../../../shared/selling/NodeNotice.vue';
import HostStorage from './HostStorage.vue';

const found = useLoad(async () => {
  const [{ host, hosted }, offers] = await Promise.all([loadArrangement(), loadHosts()]);
  return { host, hosted, hosts: new Set([...(host ? [host] : []), ...offers.map((one) => one.organisation)]) };
});
</script>

<template>
  <div class="stack">
    <NodeNotice v-if="!canDeliver" />
    <PowerNotice v-else-if="!may('sell') && !may('publish')" power="sell" />
    <LoadState v-else :of="found">
      <template v-if="found.data">
        <p v-if="!found.data.host">{{ t('目前没有代存方代贵方交付。', 'No host delivers for you now.') }}</p>
        <HostStorage
          v-for="host in found.data.hosts"
          :key="host"
          :host="host"
          :hosted="host === found.data.host ? found.data.hosted : []"
          :always="host === (found.data.host ?? portal?.host)"
        />
      </template>
    </LoadState>
  </div>
</template>
