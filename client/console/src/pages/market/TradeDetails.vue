<script setup lang="ts">
// One trade or refusal: its parties, where the money went, and its voucher.
import { computed } from 'vue';
import {
  AssetName,
  LoadState,
  NoticeBar,
  PartyName,
  type Query,
  dateTime,
  explain,
  get,
  link,
  money,
  t,
  useLoad,
  word,
} from '../../frame';
import { ElDialog } from '../../frame/widgets';
import { type JournalRow, type Sheet, amountOf, kindName, rowsOf } from '../../shared/records/tables';
import VoucherButton from '../../shared/vouchers/VoucherButton.vue';

const props = defineProps<{ id: string; known?: JournalRow }>();
defineEmits<{ close: [] }>();

// A row's id begins with its height, so only that block is searched.
async function find(id: string): Promise<JournalRow | undefined> {
  const height = id.split('.')[0] ?? '';
  const query: Query = { from: height, to: height, kind: 'trade,refusal' };
  for (;;) {
    const sheet = await get<Sheet>('/v1/journal', query);
    const row = rowsOf<JournalRow>(sheet, 'journal').find((row) => row.id === id);
    if (row || !sheet.next_cursor) return row;
    query.cursor = sheet.next_cursor;
  }
}

const found = useLoad(async () => ({ row: props.known ?? (await find(props.id)) }));
const row = computed(() => found.data?.row);
const parties = computed(() => [
  { role: t('卖方', 'Seller'), party: row.value?.seller },
  { role: t('买方', 'Buyer'), party: row.value?.buyer },
  { role: t('发起方', 'Sender'), party: row.value?.sender },
]);
</script>

<template>
  <ElDialog
    model-value
    append-to-body
    width="min(620px, 94vw)"
    :title="row?.kind === 'refusal' ? t('被拒绝的操作', 'Refused operation') : t('成交详情', 'Trade')"
    @close="$emit('close')"
  >
    <LoadState :of="found">
      <template v-if="row">
        <NoticeBar v-if="row.kind === 'refusal'" kind="bad" :title="t('被拒绝：', 'Refused: ') + word(row.operation)">{{
          explain(row.code)
        }}</NoticeBar>
        <h2 v-else>{{ kindName(row.kind) }} · {{ amountOf(row) }}</h2>
        <table class="table">
          <tbody>
            <tr>
              <th>{{ t('时间', 'Time') }}</th>
              <td>{{ dateTime(row.time) }}</td>
            </tr>
            <tr v-if="row.asset && row.sector">
              <th>{{ t('资产', 'Asset') }}</th>
              <td><AssetName :code="row.asset" /></td>
            </tr>
            <template v-for="{ role, party } in parties" :key="role">
              <tr v-if="party">
                <th>{{ role }}</th>
                <td><PartyName :id="party" /></td>
              </tr>
            </template>
            <tr v-if="row.reference">
              <th>{{ t('业务编号', 'Reference') }}</th>
              <td translate="no">{{ row.reference }}</td>
            </tr>
            <tr v-for="{ party, amount } in row.movements" :key="party">
              <th>{{ amount.startsWith('-') ? t('付款', 'Paid') : t('收款', 'Received') }}</th>
              <td>{{ money(amount.replace('-', ''), row.currency) }} · <PartyName :id="party" /></td>
            </tr>
          </tbody>
        </table>
        <p v-if="row.hidden" class="muted">
          {{ t('部分内容仅对其他相关方可见。', 'Some details are shown only to other parties.') }}
        </p>
        <div class="row actions">
          <VoucherButton :trade="row.kind === 'refusal' ? undefined : row.id" :transaction="row.transaction">{{
            t('下载凭证', 'Download voucher')
          }}</VoucherButton>
          <a v-if="row.subject?.startsWith('O-')" :href="link('order', row.subject)">{{
            t('查看订单', 'See the order')
          }}</a>
          <a :href="link('record', `transaction/${row.transaction}`)">{{ t('查看提交', 'See the transaction') }}</a>
        </div>
      </template>
      <p v-else>{{ t('该流水不存在，或您无权查看。', 'This row does not exist, or you may not see it.') }}</p>
    </LoadState>
  </ElDialog>
</template>

<style scoped>
td {
  overflow-wrap: anywhere;
}
.actions {
  margin-top: 16px;
}
</style>
