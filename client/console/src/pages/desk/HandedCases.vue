<!-- The cases that were handed to the reader and wait for its decision. -->
<script setup lang="ts">
import { computed, watchEffect } from 'vue';
import { count, link, LoadState, t, useLoad } from '../../frame';
import { handlesAlerts } from '../../frame/roles';
import CaseRows from '../../shared/alerts/CaseRows.vue';
import { casesOf, countOf, loadCases } from '../../shared/alerts/cases';

const emit = defineEmits<{ count: [cases: number] }>();
const found = useLoad(async () => (handlesAlerts.value ? loadCases({ handed: 'me', limit: 5 }) : undefined));
const waiting = computed(() => countOf(found.data));
watchEffect(() => emit('count', waiting.value));
</script>

<template>
  <section v-if="found.error || waiting" class="card" :aria-label="t('移交给贵方的预警', 'Alerts handed to you')">
    <div class="page-head">
      <h2>{{ t('移交给贵方的预警', 'Alerts handed to you') }}</h2>
      <a v-if="waiting > casesOf(found.data).length" :href="link('alert', '', { handed: 'me', status: 'all' })">{{
        t(`查看全部 ${count(waiting)} 条`, `See all ${count(waiting)}`)
      }}</a>
    </div>
    <LoadState :of="found"><CaseRows :cases="casesOf(found.data)" /></LoadState>
  </section>
</template>
