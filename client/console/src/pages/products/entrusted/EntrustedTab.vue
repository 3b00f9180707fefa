<!-- The data that was entrusted to the reader, and the data that it has entrusted. -->
<script setup lang="ts">
import { LoadState, useLoad } from '../../../frame';
import { loadEntrusted } from '../../../shared/provision/entrusting';
import OwnersList from './OwnersList.vue';
import PlatformsList from './PlatformsList.vue';

const entrusted = useLoad(async () => {
  const [given, received] = await Promise.all([loadEntrusted('provider'), loadEntrusted('recipient')]);
  return { given, received };
});
</script>

<template>
  <LoadState :of="entrusted">
    <div v-if="entrusted.data" class="stack">
      <PlatformsList v-if="entrusted.data.received.length" :datasets="entrusted.data.received" />
      <OwnersList
        v-if="entrusted.data.given.length || !entrusted.data.received.length"
        :datasets="entrusted.data.given"
      />
    </div>
  </LoadState>
</template>
