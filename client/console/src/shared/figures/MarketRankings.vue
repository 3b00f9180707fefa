<!-- Sectors, traders and refusals of a period, ranked. Each bar leads to its rows. -->
<script setup lang="ts">
import { computed } from 'vue';
import { count, explain, money, type Query, sectorName, t, text } from '../../frame';
import { rowsOf } from '../records/tables';
import BarList, { type Bar } from './BarList.vue';
import { type Figures, type Turnover, turnoverIn } from './figures';

const { figures, linkTo } = defineProps<{ figures: Figures; linkTo: (filter: Query) => string; isWhole?: boolean }>();
const partyName = (id: string): string => text(figures.report.names[id]) || id;

function netText({ value, net = value, currency }: Turnover): string {
  const [gross, kept] = [money(value, currency), money(net, currency)];
  return net === value ? gross : t(`净额 ${kept}（总额 ${gross}）`, `${kept} net of ${gross} gross`);
}

function ranking(table: string, column: 'sector' | 'party', nameOf: (id: string) => string): Bar[] {
  return turnoverIn(figures.report, table, figures.currency).map((row) => {
    const id = row[column] ?? '';
    return {
      id,
      name: nameOf(id),
      size: Math.max(0, Number(row.currency ? (row.net ?? row.value) : row.trades)),
      figure: row.currency ? netText(row) : count(row.trades),
      href: linkTo({ [column]: id, kind: '', code: '' }),
    };
  });
}

const refusals = computed(() =>
  rowsOf<{ code: string; refusals: string }>(figures.report, 'refusals').map(({ code, refusals }) => ({
    id: code,
    name: explain(code),
    size: Number(refusals),
    figure: count(refusals),
    href: linkTo({ code, party: '', asset: '' }),
  })),
);
</script>

<template>
  <div class="rankings">
    <BarList
      :title="t('卖方排名', 'Top sellers')"
      :bars="ranking('sellers', 'party', partyName)"
      :is-whole="isWhole"
      has-users-text
    />
    <BarList
      :title="t('买方排名', 'Top buyers')"
      :bars="ranking('buyers', 'party', partyName)"
      :is-whole="isWhole"
      has-users-text
    />
    <BarList :title="t('分行业成交', 'Sectors')" :bars="ranking('sectors', 'sector', sectorName)" :is-whole="isWhole" />
    <BarList :title="t('拒绝原因', 'Refusals by reason')" :bars="refusals" />
  </div>
</template>

<style scoped>
.rankings {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 16px;
  break-inside: avoid;
}
@media (min-width: 700px), print {
  .rankings {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
</style>
