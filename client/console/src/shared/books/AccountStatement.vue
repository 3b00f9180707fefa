<!-- The lines from the opening to the closing balance, with the parts of each sale in columns of their own. -->
<script setup lang="ts">
import type { Book } from '@sanquan/client';
import { computed } from 'vue';
import {
  AssetName,
  callCount,
  dateTime,
  isoDay,
  keyOfId,
  money,
  PartyName,
  recordLink,
  t,
  type Query,
} from '../../frame';
import PagedList from '../lists/PagedList.vue';
import { usePages } from '../lists/paging';
import { rowsOf } from '../records/tables';
import { BOTH_LANGUAGES, headingOf } from './book';
import { entryName, isBalance, PARTS, type Line } from './entries';

const { period } = defineProps<{ period: Query }>();
const lines = usePages(
  '/v1/books/statement',
  () => ({ ...period, ...BOTH_LANGUAGES }),
  (answer: Book) => rowsOf<Line>(answer, 'statement'),
  50,
);
// A buyer has no use for a seller's columns, nor a seller for a buyer's.
const parts = computed(() =>
  PARTS.filter((part) => lines.items.some((line) => Number(part === 'cost' ? line.cost : line.gross))).map((name) => {
    const column = lines.load.data?.first?.tables[0].columns.find((one) => one.name === name);
    return { name, heading: column && headingOf(column) };
  }),
);
const keyOf = ({ order, reference = '', transaction }: Line) =>
  keyOfId(order ?? reference) ?? (transaction && `transaction/${transaction}`);
const hasBankReference = ({ kind = '', reference = '' }: Line) =>
  ['issue', 'redemption'].includes(kind) && !keyOfId(reference);

function licenceText(line: Line): string {
  const [from, until] = [line.licence_from, line.licence_until].map((time) => isoDay(time ?? 0));
  return t(`许可期 ${from} 至 ${until}`, `Licensed from ${from} to ${until}`);
}
</script>

<template>
  <PagedList :of="lines" :empty="t('此期间没有收支。', 'No money moved in this period.')">
    <div class="scroll" tabindex="0" role="region" :aria-label="t('对账单', 'Statement')">
      <table class="table">
        <thead>
          <tr>
            <th>{{ t('摘要', 'Entry') }}</th>
            <th v-for="{ name, heading } in parts" :key="name" class="num part">{{ heading }}</th>
            <th class="num">{{ t('收支', 'In or out') }}</th>
            <th class="num">{{ t('余额', 'Balance') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(line, index) in lines.items" :key="index" :class="{ total: isBalance(line) }">
            <td>
              <a v-if="keyOf(line)" :href="recordLink(keyOf(line)!)">{{ entryName(line) }}</a>
              <template v-else>{{ entryName(line) }}</template>
              <div v-if="!isBalance(line)" class="ui-facts">
                <span>{{ dateTime(line.time) }}</span>
                <PartyName :id="line.counterparty" />
                <AssetName :code="line.asset" />
                <span v-if="Number(line.calls)">{{ callCount(line.calls!) }}</span>
                <span v-if="line.licence_until">{{ licenceText(line) }}</span>
                <bdi v-if="line.order_reference" class="code" translate="no">{{ line.order_reference }}</bdi>
                <bdi v-else-if="hasBankReference(line)" translate="no">{{ line.reference }}</bdi>
                <template v-for="{ name, heading } in parts" :key="name">
                  <span v-if="Number(line[name])" class="folded"
                    >{{ heading }} {{ money(line[name], line.currency) }}</span
                  >
                </template>
              </div>
            </td>
            <td v-for="{ name } in parts" :key="name" class="num part">
              {{ line[name] && money(line[name], line.currency) }}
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
  <p class="ui-hint">
    {{
      t(
        '托管中的款项不计入余额。调用费按产品和日期汇总。',
        'Money in escrow is not part of the balance. Calls are summed by product and day.',
      )
    }}
  </p>
</template>

<style scoped>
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
.folded {
  display: none;
}
@media (max-width: 900px) {
  .part {
    display: none;
  }
  .folded {
    display: inline;
  }
}
</style>
