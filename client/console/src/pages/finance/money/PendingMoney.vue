<!-- The money on its way to the balance or from it, with the orders that hold it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { assetTitle, link, money, PartyName, t } from '../../../frame';
import { isOpenPayout, type Payout } from '../../../shared/accounts/custody';
import { dealsText, figureText, paidRows } from '../../../shared/figures/sums';
import { rowsOf, type Sheet } from '../../../shared/records/tables';

type HeldDeal = Record<'side' | 'id' | 'asset' | 'seller' | 'buyer' | 'currency' | 'held', string>;

const { sums, payouts } = defineProps<{ sums?: Sheet; payouts: Payout[] }>();

function escrowOf(side: string) {
  const totals = paidRows(sums, 'escrow').filter((row) => row.side === side);
  const orders = rowsOf<HeldDeal>(sums, 'largest').filter((row) => row.side === side);
  const hasMore = totals.some(
    (row) => Number(row.deals) > orders.filter((one) => one.currency === row.currency).length,
  );
  return { sum: totals.length ? figureText(totals, 'held') : '', orders, all: hasMore ? dealsText(totals) : '' };
}

const parts = computed(() =>
  [
    {
      title: t('销售款托管中', 'From your sales'),
      hint: t(
        '买方已付，尚在托管；含服务费、他方分成和争议中的款项。',
        'In escrow, including fees, others’ shares and money in dispute.',
      ),
      ...escrowOf('sales'),
    },
    {
      title: t('采购预付', 'For your purchases'),
      hint: t('已从余额扣除，尚未付给卖方。', 'Taken from your balance, and not yet paid to the seller.'),
      ...escrowOf('purchases'),
    },
    {
      title: t('出金中', 'On the way to your bank'),
      hint: t('已从余额扣除，银行尚未确认汇出。', 'Taken from your balance, and not yet confirmed by the bank.'),
      sum: payouts
        .filter(isOpenPayout)
        .map((one) => money(one))
        .join(' + '),
      orders: [],
      all: '',
    },
  ].filter(({ sum }) => sum),
);
</script>

<template>
  <section v-if="parts.length" class="card" data-test="pending">
    <h2>{{ t('在途资金', 'Pending') }}</h2>
    <div v-for="{ title, hint, sum, orders, all } in parts" :key="title" class="part">
      <div class="page-head">
        <h3>{{ title }}</h3>
        <strong class="ui-price">{{ sum }}</strong>
      </div>
      <p class="ui-hint">{{ hint }}</p>
      <p v-for="(one, index) in orders" :key="index" class="page-head">
        <span class="ui-facts">
          <a :href="link('order', one.id)" translate="no">{{ assetTitle(one.asset) }}</a>
          <PartyName :id="one.side === 'sales' ? one.buyer : one.seller" />
        </span>
        <span class="num">{{ money(one.held, one.currency) }}</span>
      </p>
      <p v-if="all" class="ui-hint">
        {{ t(`共 ${all} 笔，以上为金额最大的几笔。`, `These are the largest of ${all}.`) }}
      </p>
    </div>
  </section>
</template>

<style scoped>
h3 {
  margin: 0 auto 0 0;
}
.ui-price {
  white-space: normal;
}
.part + .part {
  margin-top: 14px;
  padding-top: 14px;
  border-top: 1px solid var(--line);
}
</style>
