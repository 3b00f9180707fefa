<!-- The alerts about one asset, for those who may see them. Its owners see nothing here. -->
<script setup lang="ts">
import { computed } from 'vue';
import { count, link, LoadState, t, useLoad } from '../../../frame';
import { handlesAlerts } from '../../../frame/roles';
import CaseRows from '../../../shared/alerts/CaseRows.vue';
import { casesOf, countOf, loadCases } from '../../../shared/alerts/cases';

const { code } = defineProps<{ code: string }>();
const found = useLoad(async () => (handlesAlerts.value ? loadCases({ asset: code, limit: 3 }) : undefined));
const open = computed(() => count(countOf(found.data, '', 'open')));
const all = computed(() => count(countOf(found.data)));
</script>

<template>
  <section v-if="found.error || countOf(found.data)" class="card" :aria-label="t('交易预警', 'Alerts')">
    <div class="page-head">
      <h2>{{ t('交易预警', 'Alerts') }}</h2>
      <a v-if="found.data" :href="link('alert', '', { asset: code, status: 'all' })">{{
        t(`共 ${all} 条，待处理 ${open} 条`, `${open} of ${all} open`)
      }}</a>
    </div>
    <LoadState :of="found"><CaseRows :cases="casesOf(found.data)" /></LoadState>
  </section>
</template>

<style scoped>
section {
  border-left: 4px solid var(--warn);
}
</style>
