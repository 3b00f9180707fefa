<!-- The figures of the period in the address, with its newest alerts. -->
<script setup lang="ts">
import { computed } from 'vue';
import { LoadState, count, dateTime, t, useLoad } from '../../frame';
import { isSupervisor } from '../../frame/roles';
import CurrencyChoice from '../../shared/figures/CurrencyChoice.vue';
import { hasNet, loadFigures, REPORT_PATH, type Turnover } from '../../shared/figures/figures';
import MarketFigures from '../../shared/figures/MarketFigures.vue';
import MarketRankings from '../../shared/figures/MarketRankings.vue';
import ExportButton from '../../shared/lists/ExportButton.vue';
import { rowsOf } from '../../shared/records/tables';
import NewestCases from './NewestCases.vue';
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
        <ExportButton
          name="market"
          :path="REPORT_PATH"
          :query="{ ...scope(), at: figures.data.report.height, net: hasNet(figures.data.report) || undefined }"
          >{{ t('导出报表', 'Export report') }}</ExportButton
        >
        <span class="muted"
          >{{ t('截至账本序号', 'As of height') }} {{ count(figures.data.report.height) }} ·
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
