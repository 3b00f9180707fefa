<!-- One tender: its dates, its result, the bids that the reader may see, and the reader's next step. -->
<script setup lang="ts">
import { computed, onUnmounted } from 'vue';
import { hasPassed, ledgerTime, link, LoadState, NoticeBar, StoryLine, t, text, useLoad } from '../../frame';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { myId } from '../../shared/records/records';
import { award, bid, cancelTender, loadTender, reveal } from '../../shared/tenders/actions';
import BidTable from '../../shared/tenders/BidTable.vue';
import { mySectors, surrender } from './forms';
import { bidderNews, franchiseText, periodsOf, stageText, storyOf } from './story';

const LOOK_EVERY_MS = 2000;
const { id } = defineProps<{ id: string }>();
const load = useLoad(() => loadTender(id), { live: true });
// An idle ledger makes no block at a deadline.
const timer = setInterval(() => {
  const running = load.data && periodsOf(load.data).find(({ state }) => state === 'now');
  if (running && Number(running.ms) <= ledgerTime() && !load.loading) void load.reload();
}, LOOK_EVERY_MS);
onUnmounted(() => clearInterval(timer));

const actions = computed(() => {
  if (!load.data) return [];
  const { stage, own_bid, may_decide, franchise, terms } = load.data;
  if (may_decide) return stage === 'deciding' ? [award(id), cancelTender(id)] : [cancelTender(id)];
  if (stage === 'bidding' && !own_bid && !mySectors().includes(terms.sector ?? '')) return [bid(load.data)];
  if (stage === 'revealing' && own_bid && !own_bid.revealed) return [reveal(id)];
  return franchise?.platform === myId() && !hasPassed(franchise.valid_until_ms) ? [surrender(franchise.sector)] : [];
});
</script>

<template>
  <div>
    <a class="eyebrow" :href="link('tender')">{{ t('全部招标', 'All tenders') }}</a>
    <h1 translate="no">{{ text(load.data?.terms.title) || t('招标', 'Tender') }}</h1>
    <p v-if="load.data" class="row">
      <span class="badge">{{ stageText(load.data) }}</span> {{ franchiseText(load.data) }}
    </p>
  </div>
  <LoadState :of="load">
    <div v-if="load.data" class="stack">
      <NoticeBar v-if="load.data.own_bid">{{ bidderNews(load.data) }}</NoticeBar>
      <div class="split">
        <div>
          <section class="card stack">
            <h2>{{ t(`投标（${load.data.bid_count} 份）`, `Bids (${load.data.bid_count})`) }}</h2>
            <BidTable v-if="load.data.bids?.length" :tender="load.data" />
            <p class="muted">
              {{
                t(
                  '公告发布前已加入的机构可以投标。开标前无人能看到报价；开标后也不向其他投标方和公众显示。',
                  'Organisations that joined before the notice may bid. Nobody sees a price before it is revealed, and it is never shown to rivals or visitors.',
                )
              }}
            </p>
            <ActionButtons v-if="actions.length" :actions="actions" />
          </section>
        </div>
        <section class="card stack">
          <h2>{{ t('进展', 'Where it stands') }}</h2>
          <StoryLine :beats="storyOf(load.data)" />
        </section>
      </div>
    </div>
  </LoadState>
</template>
