<!-- The price of a subscription or of a licence for calls: what the seller has drawn, what went back, and what is still in escrow. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { count, money, PartyName, t, word } from '../../frame';

const { deposit } = defineProps<{ deposit: api.Deposit }>();
const sum = (part?: { amount: string }) => money(part?.amount || 0, deposit.price.currency);
</script>

<template>
  <section class="card stack" data-test="deposit">
    <div>
      <h2>{{ t('预付款', 'The deposit') }}</h2>
      <strong class="price">{{ sum(deposit.price) }}</strong>
    </div>
    <dl class="facts">
      <dt>{{ t('仍在托管', 'Still in escrow') }}</dt>
      <dd class="num">{{ sum(deposit.rest) }}</dd>
      <template v-if="Number(deposit.refunded?.amount)">
        <dt>{{ t('已退回买方', 'Refunded to the buyer') }}</dt>
        <dd class="num">{{ sum(deposit.refunded) }}</dd>
      </template>
      <dt>{{ t('已支付', 'Paid out') }}</dt>
      <dd class="num">{{ sum(deposit.drawn) }}</dd>
      <template v-for="(part, index) in deposit.paid" :key="index">
        <dt class="part"><PartyName :id="part.organisation" /> · {{ word(part.part) }}</dt>
        <dd class="num muted">{{ sum(part) }}</dd>
      </template>
    </dl>
    <p v-if="deposit.subscription" class="desk-hint">
      {{ t('只要版次持续发布，即按月付给卖方。', 'The seller is paid month by month, as long as editions come.') }}
    </p>
    <p v-else class="desk-hint">
      {{
        Number(deposit.calls)
          ? t(
              `套餐共 ${count(deposit.calls)} 次，已结算 ${count(deposit.claimed)} 次。`,
              `Calls claimed: ${count(deposit.claimed)} of ${count(deposit.calls)}.`,
            )
          : t(
              '卖方每次结算调用时，按已过的许可期收取。',
              'Each claim of calls pays for the part of the term that has passed.',
            )
      }}
    </p>
  </section>
</template>

<style scoped>
.card > .facts {
  margin-top: 12px;
  grid-template-columns: minmax(0, 1fr) auto;
}
.part {
  padding-left: 14px;
}
</style>
