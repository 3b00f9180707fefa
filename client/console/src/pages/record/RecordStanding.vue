<!-- What holds now although the record does not say it: stops, an order's time to complain and a hold on its price. -->
<script setup lang="ts">
import { dateTime, explain, get, me, NoticeBar, t, useLoad } from '../../frame';
import type { Stop } from '../asset/answers';
import StopList from '../asset/StopList.vue';
import HoldNotice from '../desk/HoldNotice.vue';
import { isStopped, loadListing, loadPaymentTerms } from '../desk/records';

const { table, id } = defineProps<{ table: string; id: string }>();
const listing = useLoad(async () => (table === 'listing' ? await loadListing(encodeURIComponent(id)) : undefined));
const order = useLoad(async () => (table === 'order' ? await loadPaymentTerms(id) : undefined));
const party = useLoad(async () =>
  table === 'organisation' && me.value
    ? await get<{ stops: Stop[] }>('/v1/stops', { subject: `${table}/${id}` })
    : undefined,
);
</script>

<template>
  <NoticeBar
    v-if="listing.data && isStopped(listing.data)"
    kind="bad"
    :title="t('该挂牌目前不能下单。', 'This listing cannot be ordered now.')"
  >
    {{ listing.data.blocked_by ? explain(listing.data.blocked_by) : '' }}
    <StopList :stops="listing.data.stops" />
  </NoticeBar>
  <NoticeBar
    v-if="party.data?.stops.length"
    kind="warn"
    :title="t('针对该机构的停止措施', 'Stops on this organisation')"
  >
    <StopList :stops="party.data.stops" />
  </NoticeBar>
  <NoticeBar v-if="order.data?.complaint_deadline_ms">
    {{ t('买方投诉截止：', 'The buyer’s deadline to complain: ') }}{{ dateTime(order.data.complaint_deadline_ms) }}
  </NoticeBar>
  <HoldNotice :hold="order.data?.hold" />
</template>
