<!-- The organisation's money, from the opening balance to the closing balance. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { AssetName, dateTime, isoDay, keyOfId, money, PartyName, recordLink, t, word, zone } from '../../frame';
import UsageCard from '../../shared/calls/UsageCard.vue';
import { inDays } from '../../shared/forms/form';
import ExportButton from '../../shared/lists/ExportButton.vue';
import PagedList from '../../shared/lists/PagedList.vue';
import { usePages } from '../../shared/lists/paging';
import type { Tables } from '../../shared/records/records';

type Line = { kind: string } & Partial<
  Record<
    'time' | 'counterparty' | 'asset' | 'reference' | 'currency' | 'debit' | 'credit' | 'balance' | 'transaction',
    string
  >
>;

const from = ref(isoDay(inDays(-30)));
const to = ref(isoDay(Date.now()));
const query = computed(() => ({ from: from.value || undefined, to: to.value || undefined, zone: zone.value }));
const lines = usePages(
  '/v1/statement',
  () => query.value,
  (answer: Tables<Line>) => answer.tables[0].rows,
  50,
);
// Programs make up the references of trades, so only a bank's tells the reader anything.
const hasBankReference = ({ kind, reference = '' }: Line) =>
  ['issue', 'redemption'].includes(kind) && !keyOfId(reference);
const kinds = computed<Record<string, string>>(() => ({
  opening: t('期初余额', 'Opening balance'),
  closing: t('期末余额', 'Closing balance'),
  issue: t('入金', 'Deposit'),
  redemption: t('出金', 'Withdrawal'),
  order: t('下单托管', 'Paid into escrow'),
  settlement: t('订单结算', 'Settlement'),
  refund: t('退款', 'Refund'),
  sale: t('所有权转让', 'Sale'),
  'paid-use': t('付费使用', 'Paid use'),
}));
function entryName({ kind, debit }: Line): string {
  if (kind !== 'meter') return kinds.value[kind] ?? word(kind);
  return Number(debit) ? t('预存调用费', 'Deposit for calls') : t('退还预存款', 'Deposit for calls returned');
}
</script>

<template>
  <UsageCard />
  <div class="card">
    <div class="desk-filters">
      <label>{{ t('自', 'From') }} <input v-model.lazy="from" class="desk-input" type="date" :max="to" /></label>
      <label>{{ t('至', 'To') }} <input v-model.lazy="to" class="desk-input" type="date" :min="from" /></label>
      <ExportButton name="statement" path="/v1/statement" :query="query">{{
        t('导出 CSV', 'Export CSV')
      }}</ExportButton>
    </div>
    <PagedList :of="lines" :empty="t('此期间没有收支。', 'No money moved in this period.')">
      <div class="scroll" tabindex="0" role="region" :aria-label="t('对账单', 'Statement')">
        <table class="table">
          <thead>
            <tr>
              <th>{{ t('摘要', 'Entry') }}</th>
              <th class="num">{{ t('收支', 'In or out') }}</th>
              <th class="num">{{ t('余额', 'Balance') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(line, index) in lines.items" :key="index" :class="{ total: !line.transaction }">
              <td>
                <a
                  v-if="line.transaction"
                  :href="recordLink(keyOfId(line.reference ?? '') ?? `transaction/${line.transaction}`)"
                  >{{ entryName(line) }}</a
                >
                <template v-else>{{ kinds[line.kind] }}</template>
                <div v-if="line.transaction" class="desk-facts">
                  <span>{{ dateTime(line.time) }}</span>
                  <PartyName :id="line.counterparty" />
                  <AssetName :code="line.asset" />
                  <bdi v-if="hasBankReference(line)" translate="no">{{ line.reference }}</bdi>
                </div>
              </td>
              <td class="num">
                <div v-if="Number(line.credit)" class="credit">+{{ money(line.credit, line.currency) }}</div>
                <div v-if="Number(line.debit)">−{{ money(line.debit, line.currency) }}</div>
              </td>
              <td class="num">{{ money(line.balance, line.currency) }}</td>
            </tr>
          </tbody>
        </table>
      </div>
    </PagedList>
    <p class="desk-hint">{{ t('托管中的款项不计入余额。', 'Money in escrow is not part of the balance.') }}</p>
  </div>
</template>

<style scoped>
.card + .card {
  margin-top: 16px;
}
.table td {
  vertical-align: top;
}
td:first-child {
  overflow-wrap: anywhere;
}
.credit {
  color: var(--good);
}
.total {
  background: var(--wash);
  font-weight: 600;
}
</style>
