<script setup lang="ts">
// The trades or refusals behind the figures, in all currencies.
import { computed, ref, watch } from 'vue';
import { AssetName, PartyName, assetTitle, dateTime, explain, partyName, t } from '../../frame';
import { ElButton } from '../../frame/widgets';
import ExportButton from '../../shared/lists/ExportButton.vue';
import PagedList from '../../shared/lists/PagedList.vue';
import { usePages } from '../../shared/lists/paging';
import { type JournalRow, type Sheet, amountOf, blank, kindName, rowsOf } from '../../shared/records/tables';
import TradeDetails from './TradeDetails.vue';
import { linkTo, scope, show, view } from './view';

const isRefusals = computed(() => view.kind === 'refusal' || view.code !== '');
const title = computed(() => (isRefusals.value ? t('被拒绝的操作', 'Refused operations') : t('成交明细', 'Trades')));
const query = () => ({
  ...scope(),
  kind: isRefusals.value ? 'refusal' : 'trade',
  party: view.party,
  asset: view.asset,
  code: view.code,
});
const order = ref('desc');
const rows = usePages(
  '/v1/journal',
  () => ({ ...query(), order: order.value }),
  (sheet: Sheet) => rowsOf<JournalRow>(sheet, 'journal'),
  15,
);
const parties = computed(() => (isRefusals.value ? (['sender'] as const) : (['seller', 'buyer'] as const)));
const filters = computed(() =>
  (
    [
      ['party', partyName],
      ['asset', assetTitle],
      ['code', explain],
    ] as const
  )
    .filter(([name]) => view[name])
    .map(([name, describe]) => ({ name, label: describe(view[name]) })),
);

// The bar that sets a filter may be a screen above this list.
const section = ref<HTMLElement>();
watch(
  () => view.party + view.code,
  (filter) => filter && section.value?.scrollIntoView(),
  { flush: 'post' },
);
</script>

<template>
  <section ref="section" class="card" :aria-label="title">
    <div class="page-head">
      <h2>{{ title }}</h2>
      <div class="no-print">
        <ElButton @click="show({ kind: isRefusals ? '' : 'refusal', code: '' })">
          {{ isRefusals ? t('查看成交', 'Show trades') : t('查看被拒绝的操作', 'Show refusals') }}
        </ElButton>
        <ExportButton :name="isRefusals ? 'refusals' : 'trades'" path="/v1/journal" :query="query()">{{
          t('导出', 'Export')
        }}</ExportButton>
      </div>
    </div>
    <p v-for="{ name, label } in filters" :key="name">
      {{ t('仅显示：', 'Only: ') }}<strong :translate="name === 'code' ? undefined : 'no'">{{ label }}</strong> ·
      <a :href="linkTo({ [name]: '' })">{{ t('取消筛选', 'Remove filter') }}</a>
    </p>
    <PagedList :of="rows" :empty="t('没有符合条件的记录，可换个时段再试。', 'Nothing matches. Try another period.')">
      <div class="scroll" tabindex="0" role="group" :aria-label="title">
        <table class="table">
          <thead>
            <tr>
              <th>
                <select v-model="order" class="button" :aria-label="t('时间顺序', 'Order in time')">
                  <option value="asc">{{ t('最早在前', 'Oldest first') }}</option>
                  <option value="desc">{{ t('最新在前', 'Newest first') }}</option>
                </select>
              </th>
              <th>{{ t('资产', 'Asset') }}</th>
              <th>{{ isRefusals ? t('发起方', 'Sender') : t('卖方', 'Seller') }}</th>
              <th v-if="!isRefusals">{{ t('买方', 'Buyer') }}</th>
              <th>{{ isRefusals ? t('原因', 'Reason') : t('类型', 'Kind') }}</th>
              <th class="num">{{ t('金额', 'Amount') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="row in rows.items" :key="row.id">
              <td class="whole">
                <a :href="linkTo({ row: row.id })">{{ dateTime(row.time) }}</a>
              </td>
              <td><AssetName v-if="row.asset && row.sector" :code="row.asset" /><template v-else>–</template></td>
              <td v-for="column in parties" :key="column">
                <PartyName v-if="row[column]" :id="row[column]" /><template v-else>{{ blank(row, column) }}</template>
              </td>
              <td v-if="row.kind === 'refusal'">{{ explain(row.code) }}</td>
              <td v-else class="whole">{{ kindName(row.kind) }}</td>
              <td class="num">{{ amountOf(row) }}</td>
            </tr>
          </tbody>
        </table>
      </div>
    </PagedList>
    <TradeDetails
      v-if="view.row"
      :id="view.row"
      :key="view.row"
      :known="rows.items.find((row) => row.id === view.row)"
      @close="show({ row: '' })"
    />
  </section>
</template>

<style scoped>
.whole {
  white-space: nowrap;
}
@media screen {
  table {
    min-width: 860px;
  }
}
</style>
