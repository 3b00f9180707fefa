<!-- A period's totals beside those of the one before, and its course in three charts. -->
<script setup lang="ts">
import { computed } from 'vue';
import { count, money, NoticeBar, t } from '../../frame';
import { rowsOf, type Sheet } from '../records/tables';
import { startText } from './chart';
import { changeText, type Figures, turnoverIn } from './figures';
import { periodText } from './period';
import TrendChart from './TrendChart.vue';

const { figures } = defineProps<{ figures: Figures }>();
const amount = (minor?: string) => (figures.currency ? money(minor, figures.currency) : '–');

function totalsOf(report?: Sheet) {
  const [{ value = '0', trades = '0', median = undefined } = {}] = turnoverIn(report, 'totals', figures.currency);
  const refusals = rowsOf<{ refusals: string }>(report, 'refusals').reduce((sum, row) => sum + Number(row.refusals), 0);
  return [value, trades, median, String(refusals)];
}

const netText = computed(() => {
  const [total] = turnoverIn(figures.report, 'totals', figures.currency);
  if (!total || !figures.currency) return '';
  if (total.net === undefined) return t('该节点不提供退款数据', 'This node leaves out refunds');
  const [net, refunded] = [amount(total.net), amount(total.refunded)];
  return t(`净额 ${net}（已退款 ${refunded}）`, `Net ${net}, after refunds of ${refunded}`);
});

const stats = computed(() => {
  const [now, before] = [totalsOf(figures.report), totalsOf(figures.before?.report)];
  return [
    { label: t('成交额', 'Value'), show: amount },
    { label: t('成交笔数', 'Trades'), show: count },
    { label: t('中位价', 'Median price'), show: amount },
    { label: t('被拒绝的操作', 'Refusals'), show: count },
  ].map(({ label, show }, index) => ({
    label,
    now: show(now[index]),
    change: now[index] === undefined && Number(before[index]) ? '' : changeText(now[index], before[index]),
    before: Number(before[index]) ? show(before[index]) : '',
  }));
});
</script>

<template>
  <div class="stack">
    <NoticeBar
      v-if="rowsOf(figures.report, 'scope').length"
      kind="info"
      :title="t('以下数据仅含您有权查看的交易。', 'These figures cover only the trades that you may see.')"
    />
    <div class="stats">
      <div v-for="{ label, now, change, before } in stats" :key="label" class="stat">
        <span>{{ label }}</span>
        <strong>{{ now }}</strong>
        <template v-if="figures.before">
          <small :class="{ muted: !before }">{{ change }}</small>
          <small v-if="before" class="muted">{{ t(`上期 ${before}`, `Before: ${before}`) }}</small>
        </template>
      </div>
    </div>
    <p v-if="netText || figures.before" class="compared">
      <strong v-if="netText">{{ netText }}</strong>
      <span v-if="figures.before" class="muted">{{
        t('对比时段：', 'Compared with ') + periodText(figures.before.period)
      }}</span>
    </p>
    <template v-if="figures.steps.length">
      <div class="charts">
        <TrendChart :steps="figures.steps" measure="value" :title="t('成交额', 'Value')" />
        <TrendChart :steps="figures.steps" measure="trades" :title="t('成交笔数', 'Volume')" />
        <TrendChart :steps="figures.steps" measure="median" :title="t('成交价格', 'Prices')" />
      </div>
      <details class="no-print">
        <summary>{{ t('以表格查看走势', 'The charts as a table') }}</summary>
        <div class="card scroll" tabindex="0" role="region" :aria-label="t('成交走势', 'Trades over time')">
          <table class="table">
            <thead>
              <tr>
                <th>{{ t('起始时间', 'From') }}</th>
                <th class="num">{{ t('成交笔数', 'Trades') }}</th>
                <th class="num">{{ t('成交额', 'Value') }}</th>
                <th class="num">{{ t('最低价', 'Lowest') }}</th>
                <th class="num">{{ t('中位价', 'Median') }}</th>
                <th class="num">{{ t('最高价', 'Highest') }}</th>
                <th class="num">{{ t('净额', 'Net') }}</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="step in figures.steps" :key="step.start">
                <th>{{ startText(step) }}</th>
                <td class="num">{{ count(step.trades) }}</td>
                <td v-for="name in ['value', 'lowest', 'median', 'highest', 'net'] as const" :key="name" class="num">
                  {{ amount(step[name]) }}
                </td>
              </tr>
            </tbody>
          </table>
        </div>
      </details>
    </template>
  </div>
</template>

<style scoped>
.stat > strong {
  overflow-wrap: anywhere;
}
.stat > small {
  display: block;
}
.compared {
  display: flex;
  flex-wrap: wrap;
  column-gap: 16px;
  margin-top: 8px;
  font-size: 13px;
}
.charts {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 16px;
}
@media (min-width: 700px), print {
  .charts {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  .charts > :first-child {
    grid-column: 1 / -1;
  }
}
@media print {
  .stats {
    grid-template-columns: repeat(4, 1fr);
  }
}
</style>
