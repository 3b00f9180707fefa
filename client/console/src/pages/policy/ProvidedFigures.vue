<!-- The datasets that can be obtained in each sector, and the applications whose answer is overdue. -->
<script setup lang="ts">
import { computed } from 'vue';
import { AssetName, count, dateTime, PartyName, sectorName, t } from '../../frame';
import SomeOf from '../../shared/lists/SomeOf.vue';
import { wayName } from '../../shared/provision/provision';
import { rowsOf, type Sheet } from '../../shared/records/tables';

const { report } = defineProps<{ report?: Sheet }>();
const sectors = computed(() => rowsOf<Record<string, string>>(report, 'provided'));
const overdue = computed(() => rowsOf<Record<string, string>>(report, 'overdue_applications'));
const columns = () => ({
  open: wayName('open'),
  on_application: wayName('application'),
  shared: wayName('shared'),
  applications: t('申请数', 'Applications'),
  refused: t('已驳回', 'Refused'),
  overdue: t('逾期未答复', 'Overdue'),
});
const title = () => t('各行业可获取的数据', 'Obtainable data by sector');
</script>

<template>
  <section v-if="sectors.length" class="card scroll" tabindex="0" :aria-label="title()">
    <h2>{{ title() }}</h2>
    <table class="table">
      <thead>
        <tr>
          <th>{{ t('行业', 'Sector') }}</th>
          <th v-for="(label, name) in columns()" :key="name" class="num">{{ label }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in sectors" :key="row.sector">
          <td>{{ sectorName(row.sector) }}</td>
          <td v-for="(_, name) in columns()" :key="name" class="num">{{ count(row[name] ?? 0) }}</td>
        </tr>
      </tbody>
    </table>
  </section>
  <section v-if="overdue.length" class="card">
    <h2>{{ t('逾期未答复的申请', 'Overdue applications') }}</h2>
    <SomeOf v-slot="{ shown }" :items="overdue">
      <p v-for="row in shown" :key="row.statement" class="ui-facts">
        <AssetName :code="row.asset" />
        <span>{{ t('提供方：', 'Provider: ') }}<PartyName :id="row.provider" /></span>
        <span>{{ t('申请方：', 'Applicant: ') }}<PartyName :id="row.applicant" /></span>
        <span>{{ t('答复期限', 'Answer due by') }} {{ dateTime(row.deadline) }}</span>
      </p>
    </SomeOf>
  </section>
</template>

<style scoped>
.card {
  margin-top: 16px;
}
</style>
