<!-- The money on its way to the balance or from it, with the orders that hold it. -->
<script setup lang="ts">
import { computed, watch } from 'vue';
import { assetTitle, count, link, LoadState, money, PartyName, t, useLoad } from '../../../frame';
import { isOpenPayout, type Payout } from '../../../shared/accounts/custody';
import { myId } from '../../../shared/records/records';
import { loadHeld, totals, type Sum } from './pending';

const ORDERS_SHOWN = 5;
const { balances, payouts } = defineProps<{ balances: object; payouts: Payout[] }>();
const held = useLoad(loadHeld);
// Otherwise a price that has just been paid out would be both available and pending.
watch(() => JSON.stringify(balances), held.reload);

const largest = <T extends Sum>(sums: T[]) => [...sums].sort((a, b) => Number(b.amount) - Number(a.amount));
const parts = computed(() => {
  const [sales, purchases] = (['seller', 'buyer'] as const).map((side) =>
    largest((held.data ?? []).filter((one) => one[side] === myId())),
  );
  return [
    {
      title: t('销售待收', 'From your sales'),
      hint: t('买方已付，尚在托管；未扣除服务费、分成和退款。', 'In escrow, before fees, shares and refunds.'),
      sums: totals(sales),
      orders: sales,
    },
    {
      title: t('采购预付', 'For your purchases'),
      hint: t('已从余额扣除，尚未付给卖方。', 'Taken from your balance, and not yet paid to the seller.'),
      sums: totals(purchases),
      orders: purchases,
    },
    {
      title: t('出金中', 'On the way to your bank'),
      hint: t('已从余额扣除，银行尚未确认汇出。', 'Taken from your balance, and not yet confirmed by the bank.'),
      sums: totals(payouts.filter(isOpenPayout)),
      orders: [],
    },
  ].filter(({ sums }) => sums.length);
});
</script>

<template>
  <section v-if="parts.length || held.error" class="card" data-test="pending">
    <h2>{{ t('在途资金', 'Pending') }}</h2>
    <LoadState :of="held">
      <div v-for="{ title, hint, sums, orders } in parts" :key="title" class="part">
        <div class="page-head">
          <h3>{{ title }}</h3>
          <strong v-for="sum in sums" :key="sum.currency" class="desk-price">{{ money(sum) }}</strong>
        </div>
        <p class="desk-hint">{{ hint }}</p>
        <p v-for="(one, index) in orders.slice(0, ORDERS_SHOWN)" :key="index" class="page-head">
          <span class="desk-facts">
            <a :href="link('order', one.order)" translate="no">{{ assetTitle(one.asset) }}</a>
            <PartyName :id="one.buyer === myId() ? one.seller : one.buyer" />
          </span>
          <span class="num">{{ money(one.amount, one.currency) }}</span>
        </p>
        <p v-if="orders.length > ORDERS_SHOWN" class="desk-hint">
          {{
            t(
              `共 ${count(orders.length)} 笔，以上为金额最大的几笔。`,
              `These are the largest of ${count(orders.length)}.`,
            )
          }}
        </p>
      </div>
    </LoadState>
  </section>
</template>

<style scoped>
h3 {
  margin: 0 auto 0 0;
}
.part + .part {
  margin-top: 14px;
  padding-top: 14px;
  border-top: 1px solid var(--line);
}
</style>
