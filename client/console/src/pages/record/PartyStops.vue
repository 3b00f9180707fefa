<!-- The stops on an organisation, which its record does not show. -->
<script setup lang="ts">
import { get, me, NoticeBar, t, useLoad } from '../../frame';
import StopList from '../../shared/assets/StopList.vue';
import type { Stop } from '../../shared/records/assets';

const { id } = defineProps<{ id: string }>();
const party = useLoad(async () => me.value && get<{ stops: Stop[] }>('/v1/stops', { subject: `organisation/${id}` }));
</script>

<template>
  <NoticeBar
    v-if="party.data?.stops.length"
    kind="warn"
    :title="t('针对该机构的停止措施', 'Stops on this organisation')"
  >
    <StopList :stops="party.data.stops" />
  </NoticeBar>
</template>
