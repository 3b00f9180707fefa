<!-- Records the invoices of a file. Nothing is signed while any of its rows is wrong. -->
<script setup lang="ts">
import { ref } from 'vue';
import { count, FileDrop, NoticeBar, t, transact, useAttempt, visible } from '../../../../frame';
import { loadBook } from '../../../../shared/books/book';
import { monthOf } from '../../../../shared/figures/period';
import { myId } from '../../../../shared/records/records';
import { readSheets } from '../../../../shared/sheets/file';
import { readInvoices } from './file';
import type { TypedInvoice } from './lines';
import { planInvoices } from './plan';

const [INVOICES_PER_SIGNATURE, VOIDS_PER_SIGNATURE, FAULTS_SHOWN, MONTHS_MAX] = [200, 12, 20, 24];
const { month, months } = defineProps<{ month: string; months: number }>();
const { busy, failure, attempt } = useAttempt();
const faults = ref<string[]>([]);
const columns = ref<Record<'used' | 'unused', string[]>>();
const counts = ref<
  Record<'done' | 'fresh' | 'known' | 'cancelled', number> & Record<'outsiders' | 'warnings', string[]>
>();
const listed = (names: string[]) => visible(names.join(', '));

/** A row without a month belongs to the period that the page shows. */
function periodOf(invoices: TypedInvoice[]) {
  const shown = [monthOf(month, 1 - months).from.slice(0, 7), month];
  const named = invoices.flatMap((one) => one.month || shown).sort();
  const [first = month, last = month] = [named.at(0), named.at(-1)];
  const serial = (which: string) => Number(which.slice(0, 4)) * 12 + Number(which.slice(5));
  return { month: last, months: Math.min(serial(last) - serial(first) + 1, MONTHS_MAX) };
}

async function record(file: File) {
  [faults.value, counts.value, columns.value] = [[], undefined, undefined];
  const { invoices, faults: unread, ...named } = readInvoices((await readSheets(file)).sheets);
  columns.value = named;
  const plan = planInvoices(invoices, await loadBook('invoices', periodOf(invoices)), myId());
  faults.value = [...unread, ...plan.faults];
  if (faults.value.length) return;
  if (!invoices.length)
    throw new Error(
      t('尚未填写发票号码，请填写后保存文件。', 'No row has an invoice number. Fill them in, and save the file.'),
    );
  const { fresh, toVoid } = plan;
  const reason = t('已在税务系统作废或红冲', 'void or reversed in the tax system');
  counts.value = { ...plan, done: 0, fresh: fresh.length + toVoid.length };
  while (toVoid.length) {
    const batch = toVoid.splice(0, VOIDS_PER_SIGNATURE);
    if (!(await transact(batch.map((number) => ({ void_invoice: { number, reason } }))))) return;
    counts.value.done += batch.length;
  }
  while (fresh.length) {
    const batch = fresh.splice(0, INVOICES_PER_SIGNATURE);
    if (!(await transact(batch.map((record_invoice) => ({ record_invoice }))))) return;
    counts.value.done += batch.length;
  }
}
</script>

<template>
  <FileDrop :label="t('从文件登记发票', 'Record invoices from a file')" @file="attempt(() => record($event))">
    <span v-if="busy" role="status">{{ t('正在处理…', 'Working…') }}</span>
    <template v-else>{{
      t(
        '填好号码的开票清单，或税务系统导出的发票列表',
        'The workbook with its numbers filled in, or the tax system’s list',
      )
    }}</template>
  </FileDrop>
  <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
  <NoticeBar v-else-if="faults.length" kind="bad" :title="t('未登记任何发票', 'Nothing was recorded')">
    <p v-for="fault in faults.slice(0, FAULTS_SHOWN)" :key="fault" translate="no">{{ visible(fault) }}</p>
    <p v-if="faults.length > FAULTS_SHOWN">{{ t('有误的行数：', 'Wrong rows in all: ') + count(faults.length) }}</p>
  </NoticeBar>
  <NoticeBar v-else-if="counts" :kind="counts.done === counts.fresh ? 'good' : 'warn'">
    <p v-if="counts.fresh">
      {{
        t(`已登记 ${counts.done} 张，共 ${counts.fresh} 张。`, `You have recorded ${counts.done} of ${counts.fresh}.`)
      }}
    </p>
    <p v-if="counts.known">{{ t('此前已登记：', 'Recorded before: ') + count(counts.known) }}</p>
    <p v-if="counts.cancelled">{{ t('已作废或红冲而跳过：', 'Skipped as cancelled: ') + count(counts.cancelled) }}</p>
    <p v-if="counts.outsiders.length">
      {{
        t('购买方在此期间没有场内业务而跳过：', 'Skipped, as the period shows no business with the customer: ') +
        count(counts.outsiders.length)
      }}
      <span translate="no">({{ listed([...new Set(counts.outsiders)].slice(0, FAULTS_SHOWN)) }})</span>
    </p>
    <p v-for="warning in counts.warnings.slice(0, FAULTS_SHOWN)" :key="warning">{{ warning }}</p>
  </NoticeBar>
  <p v-if="columns?.used.length" class="ui-hint">
    {{ t('使用的列：', 'Columns used: ') }}<span translate="no">{{ listed(columns.used) }}</span>
  </p>
  <p v-if="columns?.unused.length" class="ui-hint">
    {{ t('未使用的列：', 'Columns not used: ') }}<span translate="no">{{ listed(columns.unused) }}</span>
  </p>
</template>
