<!-- Calls and money under the reader's meters: of one order, of one listing, or all. Its page needs an ActionDialog. -->
<script setup lang="ts">
import { computed } from 'vue';
import { assetTitle, count, dateTime, link, LoadState, money, PartyName, t, useLoad } from '../../frame';
import ActionButtons from '../forms/ActionButtons.vue';
import { myId } from '../records/records';
import { loadMeters, meterActions, type Meter } from './meters';

const { asset, listing, order } = defineProps<{ asset?: string; listing?: string; order?: string }>();
const closed = new Map<string, Meter>();
const found = useLoad(() => loadMeters(asset, closed), { live: true });
const meters = computed(() =>
  (found.data ?? []).filter((one) => one.order === (order ?? one.order) && one.listing === (listing ?? one.listing)),
);

function rest({ deposit, paid, calls, claimed, effective_status }: Meter): [string, string] {
  if (!deposit) return [t('未用次数', 'Calls not used'), count(BigInt(calls) - BigInt(claimed))];
  return [
    effective_status === 'CLOSED' ? t('已退还预存款', 'Deposit returned') : t('剩余预存款', 'Deposit left'),
    money(BigInt(deposit.amount) - BigInt(paid?.amount || 0), deposit.currency),
  ];
}

function state({ effective_status, until_ms, claim_until_ms, closed_ms }: Meter): string {
  if (effective_status === 'OPEN') return t(`可调用至 ${dateTime(until_ms)}`, `Open until ${dateTime(until_ms)}`);
  if (effective_status === 'CLOSED') return t(`已于 ${dateTime(closed_ms)} 关闭`, `Closed ${dateTime(closed_ms)}`);
  const end = dateTime(claim_until_ms);
  return t(`已终止，卖方可结算至 ${end}`, `Ended; the seller can claim until ${end}`);
}
</script>

<template>
  <section v-if="asset || meters.length" class="card" data-test="usage">
    <h2>{{ t('调用情况', 'Calls') }}</h2>
    <LoadState :of="found">
      <p v-if="!meters.length" class="muted">{{ t('近期没有调用。', 'There are no recent calls.') }}</p>
      <article v-for="meter in meters" :key="meter.id" class="stack">
        <div class="page-head">
          <p class="ui-facts">
            <a v-if="!order" :href="link('order', meter.order)" translate="no">{{ assetTitle(meter.asset) }}</a>
            <PartyName :id="meter.buyer === myId() ? meter.seller : meter.buyer" />
            <span class="badge" :class="{ good: meter.effective_status === 'OPEN' }">{{ state(meter) }}</span>
          </p>
          <ActionButtons :actions="meterActions(meter)" />
        </div>
        <dl>
          <div>
            <dt>{{ t('已结算调用', 'Calls claimed') }}</dt>
            <dd>{{ count(meter.claimed) }}</dd>
          </div>
          <div v-if="meter.deposit">
            <dt>{{ t('已支付', 'Paid') }}</dt>
            <dd>{{ money(meter.paid?.amount || 0, meter.deposit.currency) }}</dd>
          </div>
          <div>
            <dt>{{ rest(meter)[0] }}</dt>
            <dd>{{ rest(meter)[1] }}</dd>
          </div>
        </dl>
      </article>
    </LoadState>
  </section>
</template>

<style scoped>
article + article {
  margin-top: 14px;
  padding-top: 14px;
  border-top: 1px solid var(--line);
}
.ui-facts {
  align-items: center;
  margin: 0;
}
.badge {
  white-space: normal;
}
article > dl {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 36px;
  margin: 8px 0 0;
}
dt {
  color: var(--muted);
  font-size: 13px;
}
dd {
  margin: 0;
  font-size: 20px;
  font-weight: 600;
  font-variant-numeric: tabular-nums;
}
</style>
