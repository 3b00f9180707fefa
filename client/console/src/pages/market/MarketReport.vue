<!-- The figures of the period in the address, with its newest alerts. -->
<script setup lang="ts">
import { computed } from 'vue';
import { LoadState, count, dateTime, t, useLoad } from '../../frame';
import NewestCases from '../alert/NewestCases.vue';
import { isSupervisor } from '../alert/roles';
import CurrencyChoice from './CurrencyChoice.vue';
import ExportButton from './ExportButton.vue';
import { loadFigures, REPORT_PATH, type Turnover } from './figures';
import MarketFigures from './MarketFigures.vue';
import MarketRankings from './MarketRankings.vue';
import { rowsOf } from './sheet';
import { linkTo, period, scope, show, view } from './view';

const figures = useLoad(() => loadFigures(period(), view.sector, view.currency));
const currencies = computed(() =>
  rowsOf<Turnover>(figures.data?.report, 'totals').map(({ currency, trades }) => ({ currency, count: trades })),
);
</script>

<template>
  <LoadState :of="figures">
    <div v-if="figures.data" class="stack" :aria-busy="figures.loading">
      <CurrencyChoice :currency="figures.data.currency" :counts="currencies" @choose="show({ currency: $event })" />
      <MarketFigures :figures="figures.data" />
      <NewestCases
        v-if="isSupervisor"
        :period="period()"
        :filter="{ sector: view.sector, party: view.party, asset: view.asset, currency: figures.data.currency }"
      />
      <MarketRankings :figures="figures.data" :link-to="linkTo" />
      <div class="row">
        <ExportButton name="market" :path="REPORT_PATH" :query="{ ...scope(), at: figures.data.report.height }">{{
          t('导出报表', 'Export report')
        }}</ExportButton>
        <span class="muted"
          >{{ t('截至高度', 'As of height') }} {{ count(figures.data.report.height) }} ·
          {{ dateTime(figures.data.report.time_ms) }}</span
        >
      </div>
    </div>
  </LoadState>
</template>

<style scoped>
[aria-busy='true'] {
  cursor: progress;
}
</style>
