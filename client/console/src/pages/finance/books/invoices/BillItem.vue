<!-- One bill: its sums, its invoices, and the way from each sale to its invoice. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { AssetName, count, isoDay, keyOfId, money, monthName, PartyName, recordLink, t, word } from '../../../../frame';
import { entryName } from '../../../../shared/books/entries';
import ActionButtons from '../../../../shared/forms/ActionButtons.vue';
import { mayInvoice, recordInvoice, voidInvoice } from './actions';
import { isCreditNote, isOpen, PREPAID, reversedBy, type Bill } from './bills';

const SALES_PER_STEP = 50;
const { bill, issues } = defineProps<{ bill: Bill; issues: boolean }>();
const signs = computed(() => issues && mayInvoice());
const code = computed(() => (issues ? bill.customer_code : bill.issuer_code));
const keyOfSale = (sale: string) => keyOfId(sale.replace(PREPAID, ''));
const shown = ref(0);
const sum = (amount?: string) => money(amount, bill.currency);
</script>

<template>
  <li class="card ui-item">
    <div>
      <h2>
        <PartyName :id="issues ? bill.customer : bill.issuer" />
        <span v-if="isCreditNote(bill)" class="badge bad">{{ t('红字发票', 'Credit note') }}</span>
        <span v-if="bill.sale" class="badge">{{ t('预付款，可提前开票', 'Prepaid: may be invoiced now') }}</span>
        <span v-else class="badge" :class="bill.status === 'invoiced' ? 'good' : 'warn'">{{
          t(bill.status_zh ?? '', word(bill.status))
        }}</span>
      </h2>
      <p class="ui-facts">
        <span>{{ monthName(bill.month) }}</span>
        <span v-if="code"
          >{{ t('统一社会信用代码', 'Credit code') }} <span class="code">{{ code }}</span></span
        >
        <template v-if="bill.vat_rate">
          <span>{{ t('不含税金额', 'Before VAT') }} {{ sum(bill.before_vat) }}</span>
          <span>{{
            t(`增值税（${bill.vat_rate_zh ?? bill.vat_rate}）`, `VAT (${bill.vat_rate}) `) + sum(bill.vat)
          }}</span>
        </template>
        <span v-else>{{ t('未注明税率', 'No VAT rate stated') }}</span>
        <span v-if="bill.vat_outside"
          >{{ t('账本之外结算的税额', 'VAT due outside the ledger') }} {{ sum(bill.vat_outside) }}</span
        >
        <span v-if="bill.corrects"
          >{{ t('对应蓝字发票', 'Corrects') }} <span class="code">{{ bill.corrects.join(' ') }}</span></span
        >
        <strong v-if="bill.status === 'partial'">{{ t('尚缺', 'Still missing') }} {{ sum(bill.missing) }}</strong>
      </p>
    </div>
    <strong class="ui-price">{{ sum(bill.total) }}</strong>
    <div v-for="one in bill.recorded" :key="one.number" class="row wide">
      <span
        >{{ t('发票号码', 'Number') }} <span class="code">{{ one.number }}</span> · {{ sum(one.total) }}</span
      >
      <span v-if="one.status === 'reversed'" class="badge bad">{{ t('已红冲', 'Reversed') }}</span>
      <span v-if="reversedBy(one)"
        >{{ t('红冲', 'Reverses') }} <span class="code">{{ reversedBy(one) }}</span></span
      >
      <ActionButtons v-if="signs" :actions="[voidInvoice(one.number)]" />
    </div>
    <details v-if="bill.sales.length" class="wide" @toggle="shown = SALES_PER_STEP">
      <summary>{{ t(`明细（${count(bill.sales.length)} 笔）`, `Items (${count(bill.sales.length)})`) }}</summary>
      <div v-for="(item, index) in bill.sales.slice(0, shown)" :key="index" class="ui-facts sale">
        <span>{{ isoDay(item.time) }}</span>
        <a :href="keyOfSale(item.sale) && recordLink(keyOfSale(item.sale)!)">{{ entryName(item) }}</a>
        <AssetName :code="item.asset" />
        <bdi v-if="item.order_reference" class="code" translate="no">{{ item.order_reference }}</bdi>
        <strong>{{ sum(item.total) }}</strong>
        <span
          >{{ t(item.status_zh ?? '', word(item.status)) }}
          <span class="code">{{ item.invoices?.join(' ') }}</span></span
        >
        <ActionButtons v-if="signs && isOpen(item) && bill.sales.length > 1" :actions="[recordInvoice(item)]" />
      </div>
      <button v-if="shown < bill.sales.length" class="button" @click="shown += SALES_PER_STEP">
        {{ t('显示更多', 'Show more') }}
      </button>
    </details>
    <ActionButtons v-if="signs && isOpen(bill)" :actions="[{ ...recordInvoice(bill), primary: !bill.sale }]" />
  </li>
</template>

<style scoped>
.wide {
  grid-column: 1 / -1;
}
.sale {
  margin-block: 6px;
  padding-top: 6px;
  border-top: 1px solid var(--line);
}
</style>
