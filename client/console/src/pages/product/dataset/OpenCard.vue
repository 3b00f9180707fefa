<!-- The download of open data, and its lasting addresses. -->
<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../../frame';
import NoForwarder from '../../../shared/downloads/NoForwarder.vue';
import { reachesSellers } from '../../../shared/downloads/seller';
import type { Provision } from '../../../shared/provision/provision';

const { provision } = defineProps<{ provision: Provision }>();
const here = (path = '') => reachesSellers.value && location.origin + path;
const addresses = computed(() =>
  [
    {
      label: t('最新版的固定网址', 'Lasting address of the newest edition'),
      url: here(provision.path) || provision.address,
    },
    {
      label: t(`第 ${provision.edition} 版的网址`, `Address of edition ${provision.edition}`),
      url: here(provision.edition_path) || provision.edition_address,
    },
  ].filter(({ url }) => url),
);
</script>

<template>
  <section class="card stack">
    <h2>{{ t('免费下载，无须账户', 'Free, and without an account') }}</h2>
    <a v-if="reachesSellers" class="button primary large" :href="provision.path" download>{{
      t('下载文件', 'Download the file')
    }}</a>
    <NoForwarder v-else />
    <div v-for="{ label, url } in addresses" :key="label">
      <div class="muted">{{ label }}</div>
      <div class="code" data-test="address">{{ url }}</div>
    </div>
  </section>
</template>

<style scoped>
.code {
  overflow-wrap: anywhere;
  user-select: all;
}
</style>
