<script setup lang="ts">
// What happened to an asset, oldest first. Anybody can add refusals to a history, so they appear only on request.
import type { api } from '@sanquan/client';
import { computed, ref } from 'vue';
import { PartyName, dateTime, explain, link, lossText, t } from '../../../frame';
import PagedList from '../../../shared/lists/PagedList.vue';
import { usePages } from '../../../shared/lists/paging';
import { isDone, sentenceOf, termsOf } from './sentences';

const props = defineProps<{ path: string; trades: api.Trade[] }>();
const withRefusals = ref(false);
const history = usePages(
  props.path,
  () => ({ only: withRefusals.value ? '' : 'done' }),
  (answer: api.HistoryPage) => answer.entries,
  40,
);
const gap = computed(() => {
  const answer = history.load.data?.first;
  if (answer?.history_lost) return lossText(answer.history_lost);
  return answer?.history_from && explain('HISTORY_PRUNED');
});
const events = computed(() =>
  history.items.map((entry) => {
    const id = [entry.height, entry.index, entry.operation, 0].join('.');
    const sentence = sentenceOf(
      entry,
      props.trades.find((trade) => trade.id === id),
    );
    return { id, entry, sentence, reason: termsOf(entry).reason };
  }),
);
</script>

<template>
  <section class="card" :aria-label="t('时间线', 'Time line')">
    <div class="page-head">
      <h2>{{ t('时间线', 'Time line') }}</h2>
      <label class="no-print"
        ><input v-model="withRefusals" type="checkbox" /> {{ t('包含被拒绝的操作', 'Include refusals') }}</label
      >
    </div>
    <p v-if="gap" class="muted">{{ gap }}</p>
    <PagedList :of="history" :empty="t('本节点没有该资产的历史记录。', 'This node holds no history of the asset.')">
      <ol>
        <li v-for="{ id, entry, sentence, reason } in events" :key="id" :class="{ refused: !isDone(entry) }">
          <a class="when" :href="link('record', `transaction/${entry.transaction_id}`)">{{
            dateTime(entry.time_ms)
          }}</a>
          <div class="what">
            <template v-for="(part, index) in sentence" :key="index">
              <bdi v-if="typeof part === 'string'">{{ part }}</bdi>
              <bdi v-else-if="'written' in part" translate="no">{{ part.written }}</bdi>
              <PartyName v-else :id="part.party" />
            </template>
            <div v-if="entry.code !== 'OK'" class="muted">{{ explain(entry.code) }}</div>
            <div v-else-if="reason" class="muted">
              {{ t('理由：', 'Reason: ') }}<bdi translate="no">{{ reason }}</bdi>
            </div>
          </div>
        </li>
      </ol>
    </PagedList>
  </section>
</template>

<style scoped>
ol {
  margin: 8px 0 0 5px;
  padding: 0;
  border-left: 2px solid var(--line);
  list-style: none;
}
li {
  position: relative;
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 20px;
  padding: 6px 0 6px 18px;
}
li::before {
  content: '';
  position: absolute;
  top: 13px;
  left: -6px;
  width: 10px;
  height: 10px;
  border-radius: 50%;
  background: var(--brand);
}
li.refused::before {
  border-radius: 0;
  background: var(--bad);
}
.when {
  color: var(--muted);
  font-size: 13px;
  font-variant-numeric: tabular-nums;
}
.what {
  flex: 1 1 320px;
  overflow-wrap: anywhere;
}
</style>
