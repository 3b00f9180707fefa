<!-- A bank's lines as the ledger has them, from a chosen day on. -->
<script setup lang="ts">
import type { api, decoded, RecordsOf } from '@sanquan/client';
import { ref } from 'vue';
import { may, money, PartyName, t } from '../../frame';
import { dayText, lineKindName } from '../../frame/custody';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import PagedList from '../../shared/lists/PagedList.vue';
import { usePages } from '../../shared/lists/paging';
import { myId } from '../../shared/records/records';
import { isOwnComputer } from './jobs';
import { assignLine, correctByHand, correctLine, splitLine } from './lines';

type Booked = api.BankLineRecord & { entry: Required<decoded.BookLine> };

const { currency, lastDay } = defineProps<{ currency: string; lastDay: number }>();
const from = ref(lastDay ? dayText(lastDay) : '');
const lines = usePages(
  '/v1/records',
  () => ({ key: `bank-line/${currency}/${myId()}/`, from_day: from.value }),
  ({ records }: RecordsOf<Booked>) => records.map(({ record }) => record),
  50,
);

function actionsOf({ entry: { line, meaning }, open, credit }: Booked) {
  if (credit?.money && !credit.correction) return [correctLine(line, credit.money)];
  if (meaning.kind === 'LINE_PAYOUT' && isOwnComputer.value) return [splitLine(currency, line)];
  const mayChange = ['LINE_WAITING', 'LINE_OWN', 'LINE_BY_HAND'].includes(meaning.kind);
  return mayChange ? [assignLine(currency, { number: line, amount: open })] : [];
}
</script>

<template>
  <section class="card stack">
    <h2>{{ t('已记账的流水', 'Booked lines') }}</h2>
    <div class="page-head">
      <label class="row">{{ t('起始日', 'From') }} <input v-model.lazy="from" class="ui-input" type="date" /></label>
      <ActionButtons v-if="may('decide')" :actions="[correctByHand(currency)]" />
    </div>
    <PagedList :of="lines" :empty="t('该日起没有流水。', 'There is no line from this day on.')">
      <div v-for="one in lines.items" :key="one.entry.line" class="account-line">
        <div class="row">
          <span class="muted"
            >{{ t(`第 ${one.entry.line} 笔`, `Line ${one.entry.line}`) }} · {{ dayText(one.entry.day) }}</span
          >
          <span class="badge">{{ lineKindName(one.entry.meaning.kind) }}</span>
          <PartyName v-if="one.entry.meaning.member" :id="one.entry.meaning.member" />
        </div>
        <div class="row">
          <strong class="num">{{ money(one.entry.change, currency) }}</strong>
          <ActionButtons v-if="may('decide')" :actions="actionsOf(one)" />
        </div>
      </div>
    </PagedList>
  </section>
</template>
