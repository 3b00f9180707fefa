<!-- The editions of provided data, each with its address or its download. -->
<script setup lang="ts">
import { t } from '../../../frame';
import DownloadButton from '../../../shared/downloads/DownloadButton.vue';
import { reachesSellers } from '../../../shared/downloads/seller';
import EditionList from '../../../shared/editions/EditionList.vue';
import type { Provision } from '../../../shared/provision/provision';
import { confirmReceipt, editionPath, sourceOf } from './sources';

defineProps<{ provision: Provision }>();
</script>

<template>
  <EditionList v-slot="{ edition }" :asset="provision.asset" :owners="[]">
    <template v-if="reachesSellers && edition.state === 'OK' && !edition.replaced_by">
      <a v-if="provision.way === 'open'" class="button" :href="editionPath(provision, edition)" download>{{
        t('下载', 'Download')
      }}</a>
      <DownloadButton
        v-else
        :id="`${provision.asset}/${edition.number}`"
        :source="sourceOf(provision, edition)"
        @saved="confirmReceipt(provision, edition.number)"
      />
    </template>
  </EditionList>
</template>
