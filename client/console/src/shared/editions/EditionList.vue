<!-- An asset's editions, newest first. A file that was never corrected shows them only to its owners. The page needs an ActionDialog. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { LoadState, PartyName, t, useLoad } from '../../frame';
import NoForwarder from '../downloads/NoForwarder.vue';
import { reachesSellers } from '../downloads/seller';
import ActionButtons from '../forms/ActionButtons.vue';
import { forbidPublisher, seriesActions } from './actions';
import EditionRow from './EditionRow.vue';
import MissingFile from './MissingFile.vue';
import { EDITIONS_PER_PAGE, isOwner, loadSeries } from './series';
import SeriesRecord from './SeriesRecord.vue';

const { asset, owners } = defineProps<{ asset: string; owners: { organisation: string }[] }>();
/** The page ends below this number. The newest page has none. */
const before = ref<number>();
// A computed text, so that a new array with the same owners does not ask the node again.
const ownerIds = computed(() => owners.map(({ organisation }) => organisation).join());
const loaded = useLoad(() => loadSeries(asset, ownerIds.value.split(','), before.value));
const found = computed(() => loaded.data);
const isShown = computed(() => {
  const { live, editions = 0 } = found.value?.series ?? {};
  return found.value && (live || editions > (isOwner(found.value) ? 0 : 1));
});
const oldest = computed(() => found.value?.editions.at(-1)?.number ?? 1);

function showNewer() {
  const next = (before.value ?? 0) + EDITIONS_PER_PAGE;
  before.value = next > (found.value?.series.editions ?? 0) ? undefined : next;
}
</script>

<template>
  <LoadState v-if="loaded.error" :of="loaded" />
  <section v-else-if="found && isShown" class="card stack" data-test="editions">
    <div class="page-head">
      <h2>{{ t('版次', 'Editions') }}</h2>
      <ActionButtons :actions="seriesActions(found)" />
    </div>
    <MissingFile v-if="found.undeliverable" :asset="asset" :edition="found.undeliverable.edition" />
    <SeriesRecord v-if="found.series.live" :series="found.series" />
    <template v-if="isOwner(found)">
      <div v-for="{ organisation, by_server } in found.series.publishers" :key="organisation" class="row">
        <span>
          <PartyName :id="organisation" />
          {{ by_server ? t('及其服务器可以发布。', 'and its servers may publish.') : t('可以发布。', 'may publish.') }}
        </span>
        <ActionButtons :actions="[forbidPublisher(found, organisation)]" />
      </div>
    </template>
    <NoForwarder v-if="found.isLicensed && !reachesSellers" />
    <ul>
      <EditionRow v-for="edition in found.editions" :key="edition.number" :edition="edition" :of="found"
        ><slot :edition="edition"
      /></EditionRow>
    </ul>
    <div v-if="before || oldest > 1" class="row no-print">
      <button class="button" :disabled="!before" @click="showNewer">{{ t('较新的版次', 'Newer') }}</button>
      <button class="button" :disabled="oldest <= 1" @click="before = oldest">{{ t('较早的版次', 'Older') }}</button>
    </div>
  </section>
</template>

<style scoped>
h2 {
  margin: 0;
}
.card > :deep(.facts) {
  margin-top: 14px;
}
ul {
  margin-bottom: 0;
  padding: 0;
  list-style: none;
}
</style>
