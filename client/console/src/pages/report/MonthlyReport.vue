<!-- One month on paper. The trades and the targets rest on one height, which the last section names. -->
<script setup lang="ts">
import { computed } from 'vue';
import { count, dateTime, link, me, money, PartyName, type Query, t } from '../../frame';
import CaseRows from '../../shared/alerts/CaseRows.vue';
import { casesOf, countOf, ruleName, rulesOf, STATUSES, statusName } from '../../shared/alerts/cases';
import { currencyName, type Figures, type Turnover, turnoverIn } from '../../shared/figures/figures';
import MarketFigures from '../../shared/figures/MarketFigures.vue';
import MarketRankings from '../../shared/figures/MarketRankings.vue';
import { type Period, periodText, today } from '../../shared/figures/period';
import { rowsOf, type Sheet } from '../../shared/records/tables';
import TargetTable from './TargetTable.vue';

const { name, period, figures, targets, cases } = defineProps<{
  name: string;
  period: Period;
  figures: Figures;
  targets: Sheet;
  cases: Sheet;
}>();
const linkTo = (filter: Query) => link('market', '', { ...period, currency: figures.currency, ...filter });
const others = computed(() =>
  rowsOf<Turnover>(figures.report, 'totals').filter((row) => (row.currency ?? '') !== figures.currency),
);
const unnamed = computed(() => countOf(cases) - casesOf(cases).length);
const summary = computed(() => {
  const [{ trades = '0', value = '0' } = {}] = turnoverIn(figures.report, 'totals', figures.currency);
  const [sold, worth] = [count(trades), money(value, figures.currency || undefined)];
  const [alerts, open] = [count(countOf(cases)), count(countOf(cases, '', 'open'))];
  return t(
    `本月成交 ${sold} 笔，成交额 ${worth}。发出预警 ${alerts} 条，其中 ${open} 条待处理。`,
    `The month had ${sold} ${trades === '1' ? 'trade' : 'trades'} worth ${worth}. Alerts raised: ${alerts}; still open: ${open}.`,
  );
});
</script>

<template>
  <article class="paper" :aria-label="t('月报正文', 'The report')">
    <header>
      <p class="eyebrow">{{ t('三权数据交易市场', 'Sanquan data market') }}</p>
      <h2>{{ t(`${name}市场监管月报`, `Market report for ${name}`) }}</h2>
      <p class="muted">
        {{ periodText(period) }} · {{ currencyName(figures.currency) }} · <PartyName :id="me?.id" />
        <span v-if="period.to >= today()" class="badge warn">{{ t('本月尚未结束', 'The month is not over') }}</span>
      </p>
    </header>
    <p class="summary">{{ summary }}</p>
    <section>
      <h3>{{ t('一、成交情况', '1. Trade') }}</h3>
      <MarketFigures :figures="figures" />
      <p v-for="row in others" :key="row.currency ?? ''" class="muted">
        {{
          t(
            `未计入上述数字：${currencyName(row.currency)}交易 ${count(row.trades)} 笔。`,
            `Not in these figures: ${currencyName(row.currency)}, ${count(row.trades)} trades.`,
          )
        }}
      </p>
    </section>
    <section class="whole">
      <h3>{{ t('二、政策目标', '2. The policy’s targets') }}</h3>
      <TargetTable :report="targets" />
    </section>
    <section class="whole">
      <h3>{{ t('三、市场结构', '3. Traders and sectors') }}</h3>
      <MarketRankings :figures="figures" :link-to="linkTo" is-whole />
    </section>
    <section class="whole">
      <h3>{{ t('四、交易预警', '4. Alerts') }}</h3>
      <table v-if="countOf(cases)" class="table">
        <thead>
          <tr>
            <th>{{ t('规则', 'Rule') }}</th>
            <th v-for="status in STATUSES" :key="status" class="num">{{ statusName(status) }}</th>
            <th class="num">{{ t('合计', 'All') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="rule in [...rulesOf(cases), '']" :key="rule" :class="{ total: !rule }">
            <td>{{ rule ? ruleName(rule) : t('合计', 'All') }}</td>
            <td v-for="status in [...STATUSES, '']" :key="status" class="num">
              {{ count(countOf(cases, rule, status)) }}
            </td>
          </tr>
        </tbody>
      </table>
      <p v-else>{{ t('本月没有预警。', 'No alerts were raised.') }}</p>
      <p v-if="rowsOf(cases, 'scope').length">
        {{ t('预警过多，仅统计了最近的部分。', 'Only the newest alerts were counted, because there are so many.') }}
      </p>
    </section>
    <CaseRows :cases="casesOf(cases)" data-test="named-cases" />
    <p v-if="unnamed > 0" class="muted">
      {{
        t(
          `另有 ${count(unnamed)} 条较早的预警，详见“预警”页。`,
          `Earlier alerts that only the Alerts page lists: ${count(unnamed)}.`,
        )
      }}
    </p>
    <footer class="whole">
      <h3>{{ t('五、数据依据', '5. What this report rests on') }}</h3>
      <p>
        {{
          t(
            `数据取自账本序号 ${count(figures.report.height)}（${dateTime(figures.report.time_ms)}）。权限相同的机构在任一节点按此序号查询，结果一致。预警的办理状态截至 ${dateTime(Date.now())}。`,
            `The figures come from the ledger at height ${count(figures.report.height)} (${dateTime(figures.report.time_ms)}). A colleague with the same rights gets them from any node at that height. The status of alerts is that of ${dateTime(Date.now())}.`,
          )
        }}
      </p>
      <p class="muted">
        {{ t('此时的账本指纹：', 'The ledger’s fingerprint at that height: ')
        }}<span class="code">{{ figures.report.state_root }}</span>
      </p>
    </footer>
  </article>
</template>

<style scoped>
.paper {
  max-width: 960px;
  margin-inline: auto;
  padding: clamp(14px, 4vw, 48px);
  border: 1px solid var(--line);
  border-radius: 10px;
  background: #fff;
  print-color-adjust: exact;
}
header {
  padding-bottom: 8px;
  border-bottom: 2px solid var(--brand);
}
header h2 {
  margin: 0;
  font-size: 26px;
  line-height: 1.3;
}
header .badge {
  margin-left: 8px;
}
h3 {
  margin: 24px 0 10px;
  color: var(--brand);
  font-size: 17px;
  break-after: avoid;
}
.summary {
  margin-top: 14px;
  font-size: 1.15em;
}
.total {
  font-weight: 700;
}
.whole {
  break-inside: avoid;
}
.paper :deep(:is(.card, .stat)) {
  padding: 12px 14px;
  box-shadow: none;
}
.paper :deep(.card h2) {
  font-size: 14px;
}
.paper :deep(.stat > strong) {
  font-size: 18px;
}
@media screen and (max-width: 700px) {
  .paper :deep(.table :is(th, td)) {
    padding-inline: 4px;
    white-space: normal;
  }
}
@page {
  size: A4;
  margin: 14mm 12mm 16mm;
  @bottom-center {
    content: counter(page) ' / ' counter(pages);
    color: #556274;
    font: 9pt sans-serif;
  }
}
@media print {
  .paper {
    max-width: none;
    margin: 0;
    padding: 0;
    border: 0;
  }
  h3 {
    margin: 14px 0 6px;
    font-size: 15px;
  }
  .paper :deep(a) {
    color: inherit;
    text-decoration: none;
  }
  .paper :deep(:is(.table, .card a, .code, .badge)) {
    font-size: 11px;
  }
  .paper :deep(.table :is(th, td)) {
    padding-block: 3px;
  }
  .paper :deep(:is(.card, .stat)) {
    padding-block: 6px;
  }
  .paper :deep(.stat > strong) {
    font-size: 15px;
  }
}
</style>
