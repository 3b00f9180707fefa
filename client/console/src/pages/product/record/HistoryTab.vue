<!-- What happened to an asset, what was revised, and what was stated about it. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { get, useLoad } from '../../../frame';
import StatementList from '../../../shared/statements/StatementList.vue';
import RevisionList from './RevisionList.vue';
import TimeLine from './TimeLine.vue';

const { shown } = defineProps<{ shown: api.Asset }>();
const path = `/v1/assets/${shown.code}`;
const provenance = useLoad(() => get<api.Provenance>(`${path}/provenance`));
</script>

<template>
  <TimeLine :path="`${path}/history`" :trades="provenance.data?.nodes[0]?.trades ?? []" />
  <RevisionList v-if="Number(shown.revisions)" :key="shown.revisions" :path="`${path}/revisions`" />
  <StatementList :subject="`asset/${shown.code}`" />
</template>
