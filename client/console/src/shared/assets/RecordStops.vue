<!-- The stops on an organisation, a grant or an agreement, which its record does not show. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { get, me, NoticeBar, t, useLoad } from '../../frame';
import StopList from './StopList.vue';

const { subject } = defineProps<{ subject: string }>();
const found = useLoad(async () => me.value && get<api.StopList>('/v1/stops', { subject }));
</script>

<template>
  <NoticeBar v-if="found.data?.stops.length" kind="warn" :title="t('停止措施', 'Stops')">
    <StopList :stops="found.data.stops" />
  </NoticeBar>
</template>

<style scoped>
p + .notice {
  margin-top: 10px;
}
</style>
