<!-- The stops on an asset, an organisation, a grant or an agreement, which its record does not show. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import { get, me, NoticeBar, t, useLoad } from '../../frame';
import StopList from './StopList.vue';

const { subject, only = () => true } = defineProps<{ subject: string; only?: (stop: api.Stop) => boolean }>();
const found = useLoad(async () => me.value && get<api.StopList>('/v1/stops', { subject }));
const stops = computed(() => found.data?.stops.filter(only) ?? []);
</script>

<template>
  <NoticeBar v-if="stops.length" kind="warn" :title="t('停止措施', 'Stops')">
    <StopList :stops="stops" />
  </NoticeBar>
</template>

<style scoped>
p + .notice {
  margin-top: 10px;
}
</style>
