<!-- What an order is owed, what came, and what that makes of its price. The card above it says where the money lies. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { count, dateTime, money, percent, t } from '../../frame';

const { account } = defineProps<{ account: api.OrderAccount }>();
const sum = (part: { amount: string }) => money(part.amount || 0, account.price.currency);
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
      <template v-if="account.periods_owed">
        <dt>{{ t('已交期数', 'Periods delivered') }}</dt>
        <dd>{{ count(account.periods_obtained ?? 0) }} / {{ count(account.periods_owed) }}</dd>
      </template>
      <template v-if="account.periods_missed">
        <dt>{{ t('缺失期数', 'Periods missed') }}</dt>
        <dd>{{ count(account.periods_missed) }}</dd>
      </template>
      <template v-if="account.price.currency">
        <dt>{{ t('卖方应得', 'Earned') }}</dt>
        <dd>{{ sum(account.earned) }}</dd>
        <dt>{{ t('累计退还', 'Returned in all') }}</dt>
        <dd>{{ sum(account.returned) }}</dd>
      </template>
      <template v-if="account.vat?.not_included">
        <dt>{{ t('另付增值税', 'VAT on top') }}</dt>
        <dd>{{ percent(account.vat.rate_basis_points) }}</dd>
      </template>
    </dl>
    <p v-if="Number(account.returning.amount)" class="desk-hint">
      {{
        t(
          `缺失部分的价款 ${sum(account.returning)} 将于期满时退还，无须投诉。`,
          `For what was missed, ${sum(account.returning)} goes back at the end without a complaint.`,
        )
      }}
    </p>
  </section>
</template>
