<!-- The organisation's money, from the opening balance to the closing balance. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { isoDay, link, t, zone } from '../../frame';
import AccountStatement from '../../shared/books/AccountStatement.vue';
import UsageCard from '../../shared/calls/UsageCard.vue';
import { inDays } from '../../shared/forms/form';
import ExportButton from '../../shared/lists/ExportButton.vue';

const from = ref(isoDay(inDays(-30)));
const to = ref(isoDay(Date.now()));
const query = computed(() => ({ from: from.value || undefined, to: to.value || undefined, zone: zone.value }));
</script>

<template>
  <UsageCard />
  <div class="card">
    <div class="desk-filters">
      <label>{{ t('自', 'From') }} <input v-model.lazy="from" class="desk-input" type="date" :max="to" /></label>
      <label>{{ t('至', 'To') }} <input v-model.lazy="to" class="desk-input" type="date" :min="from" /></label>
      <ExportButton name="statement" path="/v1/statement" :query="{ ...query, details: true }">{{
        t('导出 CSV', 'Export CSV')
      }}</ExportButton>
      <a :href="link('books')">{{ t('月度账册与发票', 'Monthly books and invoices') }}</a>
    </div>
    <AccountStatement :period="query" />
  </div>
</template>

<style scoped>
.card + .card {
  margin-top: 16px;
}
</style>
