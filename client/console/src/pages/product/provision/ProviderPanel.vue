<!-- What the owner of provided data looks after: applications, holders and editions. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { t } from '../../../frame';
import EditionList from '../../../shared/editions/EditionList.vue';
import ApplicationList from '../../../shared/provision/ApplicationList.vue';
import HolderList from './HolderList.vue';

defineProps<{ entry: api.Asset; takesApplications: boolean }>();
</script>

<template>
  <section v-if="takesApplications" class="card">
    <h2>{{ t('申请', 'Applications') }}</h2>
    <ApplicationList side="provider" :asset="entry.code" />
  </section>
  <HolderList :code="entry.code" :platform="entry.provision?.entrusting?.platform" is-provided />
  <EditionList :asset="entry.code" :owners="entry.asset.owners" />
</template>
