<!-- How the custody accounts cover the ledger now, and the days that their banks have signed. The node does the sums. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { get, link, LoadState, money, NoticeBar, t, useAttempt, useLoad } from '../../frame';
import { handlesAlerts } from '../../frame/roles';
import { ElButton } from '../../frame/widgets';
import ExportButton from '../../shared/lists/ExportButton.vue';
import { rowsOf, type Sheet } from '../../shared/records/tables';
import AmendingLines from './AmendingLines.vue';
import ItemSums, { type Item } from './ItemSums.vue';
import { runJob, signPlan, type Plan } from './jobs';
import JobState from './JobState.vue';
import OwnComputer from './OwnComputer.vue';
import SignedDays from './SignedDays.vue';

const PATH = '/v1/reports/reconciliation';
const DAYS_MAX = 400;

const { currency } = defineProps<{ currency: string; isBank: boolean }>();
const report = useLoad(() => get<Sheet>(PATH, { currency, top: DAYS_MAX, lang: 'zh' }));
const items = computed(() => rowsOf<Item>(report.data, 'reconciliation'));
const shortfall = computed(() => items.value.find(({ item }) => item === 'shortfall')?.amount);
const { busy, failure, attempt } = useAttempt();
const day = ref('');
const wasSigned = ref(false);

async function sign() {
  wasSigned.value = false;
  wasSigned.value = await signPlan(await runJob<Plan>('reconcile', currency, { day: day.value }));
}
</script>

<template>
  <LoadState :of="report">
    <NoticeBar v-if="shortfall" kind="bad">{{
      t(
        `存管资金缺口 ${money(shortfall, currency)}。`,
        `The money in custody falls short by ${money(shortfall, currency)}.`,
      )
    }}</NoticeBar>
    <NoticeBar v-else kind="good">{{
      t('按已记账的流水，存管资金足额。', 'By the lines booked so far, the money in custody covers the ledger.')
    }}</NoticeBar>
    <div class="grid">
      <ItemSums :title="t('当前对账', 'As it stands')" :items="items" />
      <ItemSums :title="t('差额构成', 'What the difference consists of')" :items="rowsOf(report.data, 'difference')" />
    </div>
    <section class="card stack">
      <div class="page-head">
        <h2>{{ t('每日对账结果', 'Signed days') }}</h2>
        <div class="row">
          <a v-if="handlesAlerts" :href="link('alert', '', { currency })">{{ t('查看预警', 'See the alerts') }}</a>
          <ExportButton name="reconciliation" :path="PATH" :query="{ currency, top: DAYS_MAX }">{{
            t('导出', 'Export')
          }}</ExportButton>
        </div>
      </div>
      <OwnComputer v-if="isBank">
        <div class="row no-print">
          <ElButton type="primary" :disabled="busy" @click="attempt(sign)">{{
            t('签署对账结果', 'Sign the day')
          }}</ElButton>
          <label class="row muted">
            {{ t('默认为最近导入的一日，或指定：', 'The last imported day, or:') }}
            <input v-model="day" class="ui-input" type="date" />
          </label>
        </div>
        <JobState :busy="busy" :failure="failure" />
        <NoticeBar v-if="wasSigned" kind="good">{{ t('该日的对账结果已签署。', 'The day is signed.') }}</NoticeBar>
      </OwnComputer>
      <SignedDays :days="rowsOf(report.data, 'days')" />
    </section>
    <AmendingLines :lines="rowsOf(report.data, 'amendments')" />
  </LoadState>
</template>
