<script setup lang="ts">
// The suspicious patterns of the period, each with links to its trades (docs/JOURNAL.md).
import { AssetName, PartyName, dateTime, money, t } from '../../frame';
import ExportButton from './ExportButton.vue';
import PagedList from './PagedList.vue';
import { usePages } from './pages';
import { type Sheet, rowsOf } from './sheet';
import { linkTo, scope, view } from './view';

interface Alert {
  id: string;
  time: string;
  rule: string;
  rule_zh: string;
  sentence: string;
  sentence_zh: string;
  asset?: string;
  party?: string;
  parties?: string[];
  currency?: string;
  amount?: string;
  compared?: string;
  rows: string[];
}

const PATH = '/v1/reports/alerts';
// With lang=zh, the answer has both languages.
const query = () => ({ ...scope(), party: view.party, asset: view.asset, lang: 'zh' });
const alerts = usePages(PATH, query, (sheet: Sheet) => rowsOf<Alert>(sheet, 'alerts'), 20);
</script>

<template>
  <section class="card" :aria-label="t('交易预警', 'Alerts')">
    <div class="page-head">
      <h2>{{ t('交易预警', 'Alerts') }}</h2>
      <ExportButton name="alerts" :path="PATH" :query="query()">{{ t('导出', 'Export') }}</ExportButton>
    </div>
    <PagedList :of="alerts" :empty="t('没有符合条件的预警。', 'No alerts match.')">
      <ul :key="alerts.items[0]?.id">
        <li v-for="alert in alerts.items" :key="alert.id">
          <div>
            <span class="badge warn">{{ t(alert.rule_zh, alert.rule.replaceAll('-', ' ')) }}</span>
            <small class="muted">{{ dateTime(alert.time) }}</small>
          </div>
          <strong>{{ t(alert.sentence_zh, alert.sentence) }}</strong>
          <div v-if="alert.asset"><AssetName :code="alert.asset" /></div>
          <div>
            <template v-for="(party, index) in alert.party ? [alert.party] : alert.parties" :key="party">
              {{ index ? t('、', ', ') : '' }}<PartyName :id="party" />
            </template>
          </div>
          <div v-if="alert.currency && alert.amount">
            {{ money(alert.amount, alert.currency) }}
            <span v-if="alert.compared" class="muted"
              >{{ t('对比', 'against') }} {{ money(alert.compared, alert.currency) }}</span
            >
          </div>
          <div class="row">
            <a v-for="(row, index) in alert.rows" :key="row" :href="linkTo({ row })"
              >{{ t('交易', 'Trade') }} {{ index + 1 }}</a
            >
          </div>
        </li>
      </ul>
    </PagedList>
  </section>
</template>

<style scoped>
ul {
  margin: 8px 0 0;
  padding: 0;
  list-style: none;
}
li {
  display: grid;
  gap: 3px;
  padding: 12px 0;
  border-top: 1px solid var(--line);
  font-size: 14px;
  overflow-wrap: anywhere;
}
li .row {
  gap: 0 12px;
}
@media screen {
  ul {
    max-height: min(680px, 80vh);
    overflow-y: auto;
  }
}
</style>
