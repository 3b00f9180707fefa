<!-- The statement of a month, or of any other days. -->
<script setup lang="ts">
import { computed, reactive } from 'vue';
import { t } from '../../../frame';
import AccountStatement from '../../../shared/books/AccountStatement.vue';
import { isSame, monthOf, periodQuery } from '../../../shared/figures/period';
import ExportButton from '../../../shared/lists/ExportButton.vue';

const { month } = defineProps<{ month: string }>();
const days = reactive(monthOf(month));
/** A month of the books follows Beijing time, whichever clock the reader has chosen. */
const period = computed(() => (isSame(days, monthOf(month)) ? { ...days, zone: '+08:00' } : periodQuery(days)));
</script>

<template>
  <div class="card">
    <div class="ui-filters">
      <label
        >{{ t('自', 'From') }} <input v-model.lazy="days.from" class="ui-input" type="date" :max="days.to"
      /></label>
      <label>{{ t('至', 'To') }} <input v-model.lazy="days.to" class="ui-input" type="date" :min="days.from" /></label>
      <ExportButton name="statement" path="/v1/statement" :query="{ ...period, details: true }">{{
        t('导出 CSV', 'Export CSV')
      }}</ExportButton>
    </div>
    <AccountStatement :period="period" />
  </div>
</template>
