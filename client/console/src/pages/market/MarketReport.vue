<script setup lang="ts">
// The report `market-day`, one currency at a time, because currencies are never added together.
import { computed, ref } from 'vue';
import { LoadState, NoticeBar, count, dateTime, explain, get, money, sectorName, t, text, useLoad } from '../../frame';
import BarList, { type Bar } from './BarList.vue';
import ExportButton from './ExportButton.vue';
import { type Sheet, rowsOf } from './sheet';
import { linkTo, scope } from './view';

interface Turnover {
  currency?: string;
  trades: string;
  value: string;
  median?: string;
  sector?: string;
  party?: string;
}

const PATH = '/v1/reports/market-day';
const report = useLoad(() => get<Sheet>(PATH, scope()));
const totals = computed(() =>
  [...rowsOf<Turnover>(report.data, 'totals')].sort((a, b) => Number(b.trades) - Number(a.trades)),
);
const wanted = ref('CNY');
const total = computed(() => totals.value.find((row) => (row.currency ?? '') === wanted.value) ?? totals.value[0]);
const amount = (minor?: string): string => (minor && total.value?.currency ? money(minor, total.value.currency) : '–');
const partyName = (id: string): string => text(report.data?.names[id]) || id;

function ranking(table: string, column: 'sector' | 'party', nameOf: (id: string) => string): Bar[] {
  return rowsOf<Turnover>(report.data, table)
    .filter((row) => row.currency === total.value?.currency)
    .map((row) => {
      const id = row[column] ?? '';
      const size = Number(row.currency ? row.value : row.trades);
      const href = linkTo({ [column]: id, kind: '', code: '' });
      return { id, name: nameOf(id), size, figure: row.currency ? amount(row.value) : count(size), href };
    });
}

const refusals = computed(() =>
  rowsOf<{ code: string; refusals: string }>(report.data, 'refusals').map(({ code, refusals }) => ({
    id: code,
    name: explain(code),
    size: Number(refusals),
    figure: count(refusals),
    href: linkTo({ code, party: '', asset: '' }),
  })),
);
</script>

<template>
  <LoadState :of="report">
    <div v-if="report.data" class="report">
      <NoticeBar
        v-if="rowsOf(report.data, 'scope').length"
        kind="info"
        :title="t('以下数据仅含您有权查看的交易。', 'These figures cover only the trades that you may see.')"
      />
      <div v-if="totals.length > 1" class="row" role="radiogroup" :aria-label="t('币种', 'Currency')">
        <label v-for="row in totals" :key="row.currency ?? ''">
          <input type="radio" name="currency" :checked="row === total" @change="wanted = row.currency ?? ''" />
          {{ row.currency ?? t('免费', 'Free') }} ({{ count(row.trades) }})
        </label>
      </div>
      <div class="stats">
        <div class="stat">
          <span>{{ t('成交额', 'Value') }}</span
          ><strong>{{ amount(total?.value) }}</strong>
        </div>
        <div class="stat">
          <span>{{ t('成交笔数', 'Trades') }}</span
          ><strong>{{ count(total?.trades ?? 0) }}</strong>
        </div>
        <div class="stat">
          <span>{{ t('中位价', 'Median price') }}</span
          ><strong>{{ amount(total?.median) }}</strong>
        </div>
        <div class="stat">
          <span>{{ t('被拒绝', 'Refusals') }}</span
          ><strong>{{ count(refusals.reduce((sum, bar) => sum + bar.size, 0)) }}</strong>
        </div>
      </div>
      <div class="rankings">
        <BarList :title="t('分行业成交', 'Sectors')" :bars="ranking('sectors', 'sector', sectorName)" />
        <BarList :title="t('拒绝原因', 'Refusals by reason')" :bars="refusals" />
        <BarList :title="t('卖方排名', 'Top sellers')" :bars="ranking('sellers', 'party', partyName)" />
        <BarList :title="t('买方排名', 'Top buyers')" :bars="ranking('buyers', 'party', partyName)" />
      </div>
      <div class="row">
        <ExportButton name="market-day" :path="PATH" :query="{ ...scope(), at: report.data.height }">{{
          t('导出报表', 'Export report')
        }}</ExportButton>
        <span class="muted"
          >{{ t('截至高度', 'As of height') }} {{ count(report.data.height) }} ·
          {{ dateTime(report.data.time_ms) }}</span
        >
      </div>
    </div>
  </LoadState>
</template>

<style scoped>
.report,
.rankings {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 16px;
}
.stats {
  display: flex;
  flex-wrap: wrap;
}
.stat {
  flex: 1 1 auto;
}
@media (min-width: 700px) {
  .rankings {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
</style>
