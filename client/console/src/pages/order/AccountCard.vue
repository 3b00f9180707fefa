<!-- What an order is owed, what came, and who was paid for it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { count, dateTime, money, PartyName, percent, t, word } from '../../frame';
import { accountOf } from '../../shared/records/order-account';
import type { OrderView } from '../../shared/orders/view';

const { view } = defineProps<{ view: OrderView }>();
const account = computed(() => accountOf(view));
const paid = computed(() => (view.deposit ?? view.order).paid.filter(({ amount }) => Number(amount)));
const sum = (part: { amount: string }) => money(part.amount || 0, account.value.price.currency);
</script>

<template>
  <section class="card" data-test="account">
    <h2>{{ t('订单账目', 'The account') }}</h2>
    <dl class="facts">
      <template v-if="account.until_ms">
        <dt>{{ t('新版次起始', 'New editions from') }}</dt>
        <dd>{{ dateTime(account.from_ms) }}</dd>
        <dt>{{ t('新版次截止', 'New editions until') }}</dt>
        <dd>{{ dateTime(account.until_ms) }}</dd>
      </template>
      <template v-if="account.record_by_ms">
        <dt>{{ t('末期发布截止', 'Last edition due by') }}</dt>
        <dd>{{ dateTime(account.record_by_ms) }}</dd>
      </template>
      <template v-if="account.downloads_until_ms">
        <dt>{{ t('下载与投诉截止', 'Download or complain until') }}</dt>
        <dd>{{ dateTime(account.downloads_until_ms) }}</dd>
      </template>
      <template v-if="account.periods_owed">
        <dt>{{ t('已交期数', 'Periods delivered') }}</dt>
        <dd>{{ count(account.periods_obtained ?? 0) }} / {{ count(account.periods_owed) }}</dd>
      </template>
      <template v-if="account.periods_missed">
        <dt>{{ t('缺失期数', 'Periods missed') }}</dt>
        <dd>{{ count(account.periods_missed) }}</dd>
      </template>
      <template v-if="account.price.currency">
        <dt>{{ t('卖方迄今应得', 'Earned so far') }}</dt>
        <dd>{{ sum(account.earned) }}</dd>
      </template>
      <template v-for="(part, index) in paid" :key="index">
        <dt>{{ t('已付给', 'Paid to') }} <PartyName :id="part.organisation" /> · {{ word(part.part) }}</dt>
        <dd>{{ sum(part) }}</dd>
      </template>
      <template v-if="view.refund">
        <dt>{{ t('卖方事后退还', 'Given back later by the seller') }}</dt>
        <dd>{{ money(view.refund.refunded) }}</dd>
      </template>
      <template v-if="account.vat?.not_included">
        <dt>{{ t('另付增值税', 'VAT on top') }}</dt>
        <dd>{{ percent(account.vat.rate_basis_points) }}</dd>
      </template>
    </dl>
  </section>
</template>
