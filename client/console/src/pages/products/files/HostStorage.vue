<!-- The reader's files at one host, by asset, with its quota and the way out. -->
<script setup lang="ts">
import { computed } from 'vue';
import { LoadState, may, PartyName, t, useLoad } from '../../../frame';
import ActionButtons from '../../../shared/forms/ActionButtons.vue';
import ItemList from '../../../shared/lists/ItemList.vue';
import { loadStorage, quotaText, removeHosted } from '../../../shared/selling/host';
import { hostReadsText, leaveHost } from '../../../shared/selling/hosting';
import DeleteButton from './DeleteButton.vue';
import HostedAsset from './HostedAsset.vue';

/** `hosted` are the assets that it delivers. Unless `always`, empty storage is not drawn. */
const { host, hosted } = defineProps<{ host: string; hosted: string[]; always: boolean }>();
const storage = useLoad(() => loadStorage(host));
const files = computed(() => storage.data?.files ?? []);
const assets = computed(() => [...new Set([...hosted, ...files.value.map(({ asset }) => asset)])]);
</script>

<template>
  <template v-if="always || files.length">
    <section class="card stack">
      <h2><PartyName :id="host" /></h2>
      <p v-if="hosted.length">{{ hostReadsText() }}</p>
      <LoadState :of="storage">
        <label v-if="storage.data">
          {{ quotaText(storage.data) }}
          <progress :value="Number(storage.data.used)" :max="Number(storage.data.quota)" />
        </label>
      </LoadState>
      <ActionButtons v-if="hosted.length && may('sell')" :actions="[leaveHost(storage.data)]" />
      <DeleteButton
        v-else-if="!hosted.length && files.length"
        :label="t('删除全部文件', 'Delete all files')"
        :remove="() => removeHosted(host)"
      />
    </section>
    <div v-if="storage.data">
      <ItemList v-slot="{ item }" :items="assets" :empty="t('没有代存的文件。', 'The host keeps no file of yours.')">
        <HostedAsset
          :key="item"
          :host="host"
          :asset="item"
          :files="files.filter(({ asset }) => asset === item)"
          :is-delivered="hosted.includes(item)"
        />
      </ItemList>
    </div>
  </template>
</template>

<style scoped>
label,
progress {
  display: block;
  width: 100%;
}
</style>
