<!-- How many alerts of a period are open, and the newest of them. -->
<script setup lang="ts">
import { computed } from 'vue';
import { count, link, LoadState, type Query, t, useLoad } from '../../frame';
import CaseRows from '../../shared/alerts/CaseRows.vue';
import { casesOf, countOf, loadCases } from '../../shared/alerts/cases';
import { type Period, periodAddress, periodQuery } from '../../shared/figures/period';

const { period, filter } = defineProps<{ period: Period; filter: Query }>();
// The parent makes new objects whenever it is drawn, and an equal question must not be asked again.
const question = computed(() => JSON.stringify({ ...periodQuery(period), ...filter, status: 'open', limit: 3 }));
const found = useLoad(() => loadCases(JSON.parse(question.value)));
const open = computed(() => count(countOf(found.data, '', 'open')));
const all = computed(() => count(countOf(found.data)));
</script>

<template>
  <section class="card" :aria-label="t('交易预警', 'Alerts')">
    <div class="page-head">
      <h2>{{ t('交易预警', 'Alerts') }}</h2>
      <a v-if="countOf(found.data)" :href="link('alert', '', { ...periodAddress(period), ...filter, status: 'all' })">{{
        t(`共 ${all} 条，待处理 ${open} 条`, `${open} of ${all} open`)
      }}</a>
    </div>
    <LoadState :of="found">
      <CaseRows v-if="casesOf(found.data).length" :cases="casesOf(found.data)" />
      <p v-else class="muted">{{ t('该时段没有待处理的预警。', 'No alerts of this period are open.') }}</p>
    </LoadState>
  </section>
</template>
