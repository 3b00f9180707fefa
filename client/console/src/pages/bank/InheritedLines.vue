<!-- The lines that still wait at a dismissed bank. A bank in office assigns them together with a second office. -->
<script setup lang="ts">
import { get, LoadState, money, PartyName, t, useLoad } from '../../frame';
import '../../shared/accounts/accounts.css';
import type { Row } from '../../shared/accounts/custody';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { loadRecords } from '../../shared/records/records';
import { rowsOf, type Sheet } from '../../shared/records/tables';
import { assignLine } from './lines';

const { currency } = defineProps<{ currency: string }>();

async function loadLinesAt(bank: string) {
  const found = await loadRecords<{ entry: { line: string }; open: string }>(`bank-waiting/${currency}/${bank}/`, {
    follow: 'true',
  });
  return found.map(({ record }) => ({ bank, number: record.entry.line, amount: record.open }));
}

const lines = useLoad(async () => {
  const sheet = await get<Sheet>('/v1/reports/reconciliation', { currency, top: '0' });
  const dismissed = rowsOf<Row<'bank' | 'in_office'>>(sheet, 'accounts').filter((one) => one.in_office === 'no');
  return (await Promise.all(dismissed.map(({ bank }) => loadLinesAt(bank)))).flat();
});
</script>

<template>
  <LoadState :of="lines">
    <section v-if="lines.data?.length" class="card">
      <h2>{{ t('已解任银行的挂账流水', 'Lines that wait at a dismissed bank') }}</h2>
      <div v-for="line in lines.data" :key="`${line.bank}/${line.number}`" class="account-line">
        <p><PartyName :id="line.bank" /> · {{ t(`第 ${line.number} 笔`, `Line ${line.number}`) }}</p>
        <strong class="ui-price">{{ money(line.amount, currency) }}</strong>
        <ActionButtons :actions="[assignLine(currency, line, line.bank)]" />
      </div>
    </section>
  </LoadState>
</template>
