<!-- What the reader has earned and still expects, beside the trend. -->
<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../frame';
import { rowsOf, type Sheet } from '../records/tables';
import IncomeTrend from './IncomeTrend.vue';
import { dealsText, figureText, isPartial, paidRows, type SumRow } from './sums';

const { sums } = defineProps<{ sums: Sheet }>();
const totals = computed(() => paidRows(sums, 'totals'));
const free = computed(() => rowsOf<SumRow>(sums, 'totals').filter((row) => !row.currency));
</script>

<template>
  <div class="income" data-test="income">
    <section class="card">
      <h2>{{ t('累计收入', 'Your income so far') }}</h2>
      <strong class="price" data-sum="received">{{ figureText(totals, 'received') }}</strong>
      <p class="ui-hint">{{ t('已扣除服务费、他方分成和退款。', 'After fees, others’ shares and refunds.') }}</p>
      <dl class="facts">
        <dt>{{ t('待结算', 'Not yet settled') }}</dt>
        <dd data-sum="expected">{{ figureText(totals, 'expected') }}</dd>
        <template v-if="totals.some((row) => Number(row.disputed))">
          <dt>{{ t('争议中', 'In dispute') }}</dt>
          <dd data-sum="disputed">{{ figureText(totals, 'disputed') }}</dd>
        </template>
        <dt>{{ t('付费交易笔数', 'Paid deals') }}</dt>
        <dd data-sum="deals">{{ dealsText(totals) }}</dd>
        <template v-if="free.length">
          <dt>{{ t('免费交易笔数', 'Free deals') }}</dt>
          <dd>{{ dealsText(free) }}</dd>
        </template>
      </dl>
      <p v-if="isPartial(sums)" class="ui-hint">
        {{ t('其他各方的交易对贵方不可见。', 'Any deals of others are hidden from you.') }}
      </p>
    </section>
    <IncomeTrend v-for="{ currency } in totals" :key="currency" :sums="sums" :currency="currency" />
  </div>
</template>

<style scoped>
.income {
  display: flex;
  flex-wrap: wrap;
  gap: 16px;
  margin-bottom: 16px;
}
section {
  flex: 1 1 260px;
}
.income > :deep(figure) {
  flex: 4 1 420px;
}
.price {
  font-size: 32px;
  line-height: 1.2;
  white-space: normal;
}
.facts {
  grid-template-columns: auto auto;
  max-width: 26em;
  margin-top: 16px;
}
dd {
  font-weight: 600;
  text-align: right;
}
</style>
