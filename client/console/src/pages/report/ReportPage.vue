<!-- The monthly report: the choice of month, and the document that prints on A4. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import { download, get, go, LoadState, me, monthName, route, SignInPrompt, t, useLoad } from '../../frame';
import { isSupervisor } from '../../frame/roles';
import { loadCases } from '../../shared/alerts/cases';
import CurrencyChoice from '../../shared/figures/CurrencyChoice.vue';
import { loadFigures, loadTargets, type Turnover } from '../../shared/figures/figures';
import MonthChoice from '../../shared/figures/MonthChoice.vue';
import { monthIn, monthOf, periodQuery } from '../../shared/figures/period';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { action } from '../../shared/forms/form';
import { rowsOf } from '../../shared/records/tables';
import { loadDays } from './days';
import MonthlyReport from './MonthlyReport.vue';

const CASES_NAMED = 20;
const month = computed(() => monthIn(route.query));

const loaded = useLoad(async () => {
  if (!isSupervisor.value) return undefined;
  const [which, period] = [month.value, monthOf(month.value)];
  const figures = await loadFigures(period, '', route.query.currency);
  const at = figures.report.height;
  const [steps, targets, cases] = await Promise.all([
    loadDays(figures, period),
    loadTargets({ at, lang: 'zh' }),
    loadCases({ ...periodQuery(period), at, currency: figures.currency, limit: CASES_NAMED }),
  ]);
  return { which, period, figures: { ...figures, steps }, targets, cases };
});
const currencies = computed(() =>
  rowsOf<Turnover>(loaded.data?.figures.report, 'totals').map(({ currency, trades }) => ({ currency, count: trades })),
);
const print = () => window.print();
const yearAction = computed(() => {
  const year = month.value.slice(0, 4);
  return action(t(`保存 ${year} 年度报告`, `Save the report for ${year}`), async () => {
    const { page } = await get<api.YearPage>('/v1/reports/year', { year, lang: t('zh', 'en') });
    download(`report-${year}.html`, page, 'text/html');
  });
});
</script>

<template>
  <div class="page-head no-print">
    <h1>{{ t('月报', 'Monthly report') }}</h1>
    <div v-if="isSupervisor" class="row">
      <MonthChoice :month="month" @choose="go('report', '', { month: $event })" />
      <ActionButtons :actions="[yearAction]" />
      <button class="button primary" :disabled="loaded.loading || !loaded.data" @click="print">
        {{ t('打印或存为文件', 'Print or save') }}
      </button>
    </div>
  </div>
  <LoadState v-if="isSupervisor" :of="loaded">
    <template v-if="loaded.data">
      <CurrencyChoice
        :currency="loaded.data.figures.currency"
        :counts="currencies"
        @choose="go('report', '', { month, currency: $event })"
      />
      <MonthlyReport
        :name="monthName(loaded.data.which)"
        :period="loaded.data.period"
        :figures="loaded.data.figures"
        :targets="loaded.data.targets"
        :cases="loaded.data.cases"
      />
    </template>
  </LoadState>
  <template v-else>
    <p class="lead">
      {{ t('月报供审计机构和市场主管部门使用。', 'The monthly report is for those who supervise the market.') }}
    </p>
    <SignInPrompt v-if="!me" />
  </template>
</template>
