<!-- Alerts, newest first, counted by status and rule. The filters are in the address, so that a list can be shared. -->
<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue';
import { AssetName, count, go, hasRules5, link, NoticeBar, PartyName, type Query, route, t } from '../../frame';
import { isSupervisor, opensCases } from '../../frame/roles';
import CaseRows from '../../shared/alerts/CaseRows.vue';
import { CASES_PATH, casesOf, countOf, ruleName, rulesOf, STATUSES, statusName } from '../../shared/alerts/cases';
import CurrencyChoice from '../../shared/figures/CurrencyChoice.vue';
import { ALL_TIME, periodAddress, periodIn, periodQuery } from '../../shared/figures/period';
import PeriodChoice from '../../shared/figures/PeriodChoice.vue';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import ExportButton from '../../shared/lists/ExportButton.vue';
import PagedList from '../../shared/lists/PagedList.vue';
import { usePages } from '../../shared/lists/paging';
import SectorChoice from '../../shared/lists/SectorChoice.vue';
import { rowsOf, type Sheet } from '../../shared/records/tables';
import { openCase } from './decisions';
import PairRanking from './PairRanking.vue';

const period = computed(() => periodIn(route.query, ALL_TIME));
// Those who only receive cases have no open ones.
const status = computed(() => (route.query.status ?? (isSupervisor.value ? 'open' : 'all')).replace('all', ''));
const rule = computed(() => route.query.rule ?? '');
const currency = computed(() =>
  (route.query.currency ?? (route.query.asset || route.query.handed ? '' : 'CNY')).replace('all', ''),
);
const linkTo = (changes: Query) => link('alert', '', { ...route.query, ...changes });
const show = (changes: Query) => go('alert', '', { ...route.query, ...changes });

function query(): Query {
  const { sector, party, asset, handed } = route.query;
  const chosen = { status: status.value, rule: rule.value, currency: currency.value };
  return { ...periodQuery(period.value), sector, party, asset, handed, ...chosen, deals: 'true', lang: 'zh' };
}

const pages = usePages(CASES_PATH, query, (sheet: Sheet) => casesOf(sheet), 20);
// Only the first page has the counts.
const counted = shallowRef<Sheet>();
watch(
  () => pages.load.data,
  (data) => pages.cursors.length || (counted.value = data?.first),
);
const currencies = computed(() =>
  rowsOf<{ currency?: string; alerts: string }>(counted.value, 'currencies')
    .filter((row) => row.currency)
    .map((row) => ({ currency: row.currency, count: row.alerts })),
);
</script>

<template>
  <div class="page-head">
    <div>
      <h1>{{ t('交易预警', 'Alerts') }}</h1>
      <p class="lead">
        {{ t('预警是核查的线索，并不证明违规。', 'An alert is a reason to look. It proves no offence.') }}
      </p>
    </div>
    <div class="row">
      <ActionButtons v-if="opensCases && hasRules5()" :actions="[openCase()]" />
      <ExportButton name="alerts" :path="CASES_PATH" :query="{ ...query(), limit: 500 }">{{
        t('导出', 'Export')
      }}</ExportButton>
    </div>
  </div>
  <div class="page-head">
    <PeriodChoice :period="period" @choose="show(periodAddress($event))" />
    <SectorChoice :sector="route.query.sector ?? ''" @choose="show({ sector: $event })" />
  </div>
  <CurrencyChoice v-if="currency" :currency="currency" :counts="currencies" @choose="show({ currency: $event })" />
  <p v-if="route.query.asset || route.query.party || route.query.handed">
    {{ t('仅显示：', 'Only: ') }}<AssetName :code="route.query.asset" /> <PartyName :id="route.query.party" />
    <template v-if="route.query.handed">{{ t('移交给贵方的预警', 'alerts handed to you') }}</template> ·
    <a :href="linkTo({ asset: '', party: '', handed: '' })">{{ t('取消筛选', 'Remove filter') }}</a>
  </p>
  <NoticeBar v-if="rowsOf(counted, 'scope').length" kind="info">{{
    t(
      '预警过多，仅统计了最近的部分。缩短时段可得到完整的数目。',
      'There are too many alerts to count them all. Choose a shorter period for exact numbers.',
    )
  }}</NoticeBar>
  <section class="card stack" :aria-label="t('预警列表', 'List of alerts')">
    <nav class="statuses" :aria-label="t('状态', 'Status')">
      <a
        v-for="one in [...STATUSES, ''] as const"
        :key="one"
        :href="linkTo({ status: one || 'all' })"
        :aria-current="one === status || undefined"
        >{{ one ? statusName(one) : t('全部', 'All') }}<strong>{{ count(countOf(counted, rule, one)) }}</strong></a
      >
    </nav>
    <nav class="chips" :aria-label="t('规则', 'Rule')">
      <a :href="linkTo({ rule: '' })" :aria-current="!rule || undefined">{{ t('全部规则', 'All rules') }}</a>
      <a
        v-for="one in rulesOf(counted)"
        :key="one"
        :href="linkTo({ rule: one })"
        :aria-current="one === rule || undefined"
        >{{ ruleName(one) }} · {{ count(countOf(counted, one, status)) }}</a
      >
    </nav>
    <PagedList :of="pages" :empty="t('没有符合条件的预警。', 'No alerts match.')"
      ><CaseRows :cases="pages.items"
    /></PagedList>
  </section>
  <PairRanking
    v-if="isSupervisor && !rule && !route.query.handed"
    :period="period"
    :filter="{ sector: route.query.sector, party: route.query.party, asset: route.query.asset }"
  />
  <ActionDialog />
</template>

<style scoped>
.statuses {
  display: grid;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: 8px;
}
.statuses a {
  padding: 8px clamp(6px, 1.2vw, 14px);
  border: 1px solid var(--line);
  border-radius: 8px;
  color: var(--muted);
  font-size: 13px;
  text-decoration: none;
}
.statuses [aria-current] {
  border-color: var(--brand);
  box-shadow: 0 0 0 1px var(--brand);
  color: var(--brand);
}
.statuses strong {
  display: block;
  color: var(--ink);
  font-size: 20px;
}
</style>
