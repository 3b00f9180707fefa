<!-- The pairs of seller and buyer that the node finds most unusual, each with its reasons. -->
<script setup lang="ts">
import { computed } from 'vue';
import {
  AssetName,
  count,
  get,
  hasRules5,
  link,
  LoadState,
  money,
  NoticeBar,
  PartyName,
  type Query,
  t,
  useLoad,
} from '../../frame';
import { opensCases } from '../../frame/roles';
import { type Period, periodAddress, periodQuery } from '../../shared/figures/period';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ExportButton from '../../shared/lists/ExportButton.vue';
import { rowsOf, type Sheet } from '../../shared/records/tables';
import { openCase } from './decisions';

interface Pair {
  rank: string;
  score: string;
  seller: string;
  buyer: string;
  sentence: string;
  sentence_zh: string;
  deals: string;
  currency: string;
  paid: string;
  returned: string;
  asset?: string;
  price?: string;
  usual_price?: string;
  rows: string[];
}

const PATH = '/v1/reports/pairs';
const { period, filter } = defineProps<{ period: Period; filter: Query }>();
const query = computed(() => ({ ...periodQuery(period), ...filter }));
// The parent makes new objects whenever it is drawn, and an equal question must not be asked again.
const question = computed(() => JSON.stringify({ ...query.value, lang: 'zh' }));
const found = useLoad(() => get<Sheet>(PATH, JSON.parse(question.value)));
const pairs = computed(() => rowsOf<Pair>(found.data, 'pairs'));
const notes = computed(() => rowsOf<{ note: string; note_zh: string }>(found.data, 'scope'));
const title = () => t('异常交易关系排名', 'Unusual pairs');
const tradesOf = ({ buyer, asset, currency }: Pair) =>
  link('market', '', { ...periodAddress(period), party: buyer, asset, currency });
</script>

<template>
  <section class="card" :aria-label="title()">
    <div class="page-head">
      <h2>{{ title() }}</h2>
      <ExportButton v-if="pairs.length" name="pairs" :path="PATH" :query="query">{{
        t('导出排名', 'Export the ranking')
      }}</ExportButton>
    </div>
    <p class="muted">
      {{
        t(
          '退款、重复购买和成交价在本市场中最少见的买卖双方，不论是否触发预警。',
          'Sellers and buyers whose refunds, repeated purchases and prices are rarest in this market, with or without an alert.',
        )
      }}
    </p>
    <LoadState :of="found">
      <NoticeBar v-for="{ note, note_zh } in notes" :key="note" kind="info">{{ t(note_zh, note) }}</NoticeBar>
      <ol v-if="pairs.length">
        <li v-for="pair in pairs" :key="pair.rank">
          <div class="about">
            <strong>{{ pair.rank }}. <PartyName :id="pair.seller" /> → <PartyName :id="pair.buyer" /></strong>
            <p>{{ t(pair.sentence_zh, pair.sentence) }}</p>
            <p class="facts muted">
              <span>{{ t('异常分值', 'Score') }} {{ pair.score }}</span>
              <span>{{ t('交易笔数', 'Deals') }} {{ count(pair.deals) }}</span>
              <span>{{ t('已付', 'Paid') }} {{ money(pair.paid, pair.currency) }}</span>
              <span v-if="pair.returned !== '0'"
                >{{ t('已退回', 'Returned') }} {{ money(pair.returned, pair.currency) }}</span
              >
            </p>
            <p class="facts muted">
              <AssetName :code="pair.asset" />
              <template v-if="pair.price && pair.usual_price">
                <span>{{ t('成交价', 'Price') }} {{ money(pair.price, pair.currency) }}</span>
                <span>{{ t('通常价格', 'Usual price') }} {{ money(pair.usual_price, pair.currency) }}</span>
              </template>
            </p>
          </div>
          <ActionButtons :actions="opensCases && hasRules5() ? [openCase(t('核查', 'Investigate'), pair.rows)] : []">
            <a :href="tradesOf(pair)">{{ t('查看交易', 'See the trades') }}</a>
          </ActionButtons>
        </li>
      </ol>
      <p v-else>{{ t('没有异常的交易关系。', 'No pair of parties stands out.') }}</p>
    </LoadState>
  </section>
</template>

<style scoped>
ol {
  margin: 0;
  padding: 0;
  list-style: none;
}
li,
.facts {
  display: flex;
  flex-wrap: wrap;
  align-items: start;
  gap: 4px 16px;
}
li {
  padding: 12px 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
  break-inside: avoid;
}
li p {
  margin: 2px 0 0;
}
.about {
  flex: 1 1 22em;
}
.facts {
  font-size: 0.9em;
}
</style>
