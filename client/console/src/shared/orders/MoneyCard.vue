<!-- Where an order's price is, or where it went. The rows add up to the price. -->
<script setup lang="ts">
import { computed } from 'vue';
import { count, money, t } from '../../frame';
import { isClosed } from '../records/records';
import { accountOf } from '../records/order-account';
import { division, type OrderView } from './view';

const { view } = defineProps<{ view: OrderView }>();
const account = computed(() => accountOf(view));
const rows = computed(() =>
  [
    { label: t('托管中', 'In escrow'), sum: account.value.held },
    { label: t('已支付', 'Paid out'), sum: account.value.paid_out },
    { label: t('已退回买方', 'Refunded to the buyer'), sum: account.value.returned },
  ].filter(({ sum }) => Number(sum.amount)),
);
const hint = computed(() => {
  const [{ deposit }, { returning, held }] = [view, account.value];
  const ruled = !isClosed(view.order) && division(view);
  if (ruled) return t(`按裁定应退买方 ${money(ruled.back)}。`, `As ruled, ${money(ruled.back)} is to be refunded.`);
  if (Number(returning.amount))
    return t(
      `缺失部分的价款 ${money(returning)} 将于期满时退还，无须投诉。`,
      `For what was missed, ${money(returning)} goes back at the end without a complaint.`,
    );
  if (deposit && Number(deposit.calls))
    return t(
      `套餐共 ${count(deposit.calls)} 次，已结算 ${count(deposit.claimed)} 次。`,
      `Calls claimed: ${count(deposit.claimed)} of ${count(deposit.calls)}.`,
    );
  if (!deposit || !Number(held.amount)) return undefined;
  return deposit.subscription
    ? t('只要版次持续发布，即按月付给卖方。', 'The seller is paid month by month, as long as editions come.')
    : t(
        '卖方每次结算调用时，按已过的许可期收取。',
        'Each claim of calls pays for the part of the term that has passed.',
      );
});
</script>

<template>
  <section v-if="rows.length" class="card" data-test="money">
    <h2>{{ t('款项', 'The money') }}</h2>
    <strong class="price">{{ money(account.price) }}</strong>
    <dl class="facts">
      <template v-for="{ label, sum } in rows" :key="label">
        <dt>{{ label }}</dt>
        <dd class="num">{{ money(sum) }}</dd>
      </template>
    </dl>
    <p v-if="hint" class="ui-hint">{{ hint }}</p>
  </section>
</template>

<style scoped>
.facts,
.facts + p {
  margin-top: 12px;
}
</style>
