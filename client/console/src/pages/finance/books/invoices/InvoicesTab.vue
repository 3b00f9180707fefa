<!-- What the reader must invoice, or what it should receive, with those first that are missing. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { LoadState, NoticeBar, percent, t, useLoad } from '../../../../frame';
import { loadBook } from '../../../../shared/books/book';
import ActionButtons from '../../../../shared/forms/ActionButtons.vue';
import { action } from '../../../../shared/forms/form';
import { myId } from '../../../../shared/records/records';
import { mayInvoice, setUsualVat } from './actions';
import BillItem from './BillItem.vue';
import { billsOf, isOpen, prepaidBills } from './bills';
import InvoiceImport from './InvoiceImport.vue';

const BILLS_PER_STEP = 50;
const COMMON_RATES = ['1300', '900', '600', '500', '300', '100', '0'];
const { month, issues } = defineProps<{ month: string; issues: boolean }>();
const vat = defineModel<string>('vat', { required: true });
const months = ref(1);
const shown = ref(BILLS_PER_STEP);
const query = computed(() => ({ month, months: months.value, vat: vat.value }));
const book = useLoad(() => loadBook('invoices', query.value));
const bills = computed(() =>
  billsOf(book.data, issues ? 'to_issue' : 'to_receive')
    .sort((a, b) => Number(isOpen(b)) - Number(isOpen(a)))
    .concat(prepaidBills(book.data).filter(({ issuer }) => (issuer === myId()) === issues)),
);
const actions = computed(() => [
  action(issues ? t('下载开票清单', 'Save as a workbook') : t('下载收票清单', 'Save as a workbook'), async () =>
    (await import('../files/saving')).saveInvoices(query.value, issues),
  ),
  ...(issues && mayInvoice() ? [setUsualVat()] : []),
]);
</script>

<template>
  <div class="stack">
    <div class="page-head">
      <select v-model="months" class="button" :aria-label="t('期间', 'Period')">
        <option :value="1">{{ t('仅所选月份', 'This month only') }}</option>
        <option v-for="n in [3, 12]" :key="n" :value="n">
          {{ t(`截至该月的 ${n} 个月`, `The ${n} months up to it`) }}
        </option>
      </select>
      <ActionButtons :actions="actions" />
    </div>
    <p class="ui-hint">
      {{
        t(
          '发票由税务系统开具，这里只列出应开金额和开票方登记的号码。款项付给卖方后才需开票；卖方退款须开红字发票。',
          'Only the tax system issues invoices, and the issuer records their numbers here. One is due when the seller is paid, and a credit note when it refunds.',
        )
      }}
    </p>
    <InvoiceImport v-if="issues && mayInvoice()" :month="month" :months="months" />
    <NoticeBar v-if="issues && (vat || bills.some((bill) => !bill.vat_rate))">
      <label class="row">
        {{ t('部分收入未注明税率，按此税率含税计算：', 'Some income has no stated rate. Assume that it includes:') }}
        <select v-model="vat" class="button">
          <option value="">{{ t('请选择', 'Choose') }}</option>
          <option v-for="rate in COMMON_RATES" :key="rate" :value="rate">{{ percent(rate) }}</option>
        </select>
      </label>
    </NoticeBar>
    <LoadState :of="book">
      <p v-if="!bills.length" class="card ui-empty">
        {{ t('此期间没有需开票的业务。', 'No invoice is due for this period.') }}
      </p>
      <div v-else :aria-busy="book.loading">
        <ul class="ui-list">
          <BillItem v-for="bill in bills.slice(0, shown)" :key="bill.key" :bill="bill" :issues="issues" />
        </ul>
      </div>
      <button v-if="shown < bills.length" class="button" @click="shown += BILLS_PER_STEP">
        {{ t('显示更多', 'Show more') }}
      </button>
    </LoadState>
  </div>
</template>
