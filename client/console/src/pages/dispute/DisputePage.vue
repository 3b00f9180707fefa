<!-- A dispute about an order, for its parties and for everybody who must decide it. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import {
  AssetName,
  assetTitle,
  get,
  getAll,
  link,
  LoadState,
  NoticeBar,
  PartyName,
  route,
  StoryLine,
  t,
  useLoad,
} from '../../frame';
import { outcomeOf, wasDisputed } from '../../frame/refunds';
import { caseActions } from '../../shared/disputes/actions';
import { loadCase, outcomeText, stageName, stageOf } from '../../shared/disputes/dispute';
import { nextBeats, pastBeats, type CaseBeat } from '../../shared/disputes/story';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import MoneyCard from '../../shared/orders/MoneyCard.vue';
import { myId } from '../../shared/records/records';
import DisputeMoney from './DisputeMoney.vue';
import DisputePapers from './DisputePapers.vue';

const { id } = route;
const loaded = useLoad(
  async () => {
    const found = await loadCase(id);
    const [{ asset }, statements] = await Promise.all([
      get<api.Asset>(`/v1/assets/${found.order.asset}`),
      found.dispute
        ? getAll('/v1/statements', (page: api.StatementPage) => page.statements, { subject: `order/${id}` })
        : [],
    ]);
    const filings = statements.map(({ statement }) => statement).sort((a, b) => Number(a.made_ms) - Number(b.made_ms));
    return { found, filings, isOwner: asset.owners.some(({ organisation }) => organisation === myId()) };
  },
  { live: true },
);
const found = computed(() => (loaded.data && wasDisputed(loaded.data.found) ? loaded.data.found : undefined));
const stage = computed(() => found.value && stageOf(found.value));
const outcome = computed(() => found.value && outcomeOf(found.value));
const beats = computed((): CaseBeat[] =>
  loaded.data ? [...pastBeats(loaded.data.found, loaded.data.filings), ...nextBeats(loaded.data.found)] : [],
);
</script>

<template>
  <div class="page-head">
    <div>
      <p v-if="found" class="eyebrow">{{ t('订单争议', 'Dispute about an order') }}</p>
      <h1 v-if="found" translate="no">{{ assetTitle(found.order.asset) }}</h1>
      <h1 v-else>{{ t('订单争议', 'Dispute about an order') }}</h1>
    </div>
    <span v-if="stage" class="badge" :class="stage === 'CLOSED' ? 'good' : 'warn'">{{ stageName(stage) }}</span>
  </div>
  <LoadState :of="loaded">
    <template v-if="found">
      <NoticeBar v-if="outcome" :title="outcomeText(outcome)">
        <template v-if="stage === 'DECIDED' || stage === 'APPEALED'">{{
          t('该裁定尚未生效，款项仍在托管。', 'This ruling is not final yet, so the money stays in escrow.')
        }}</template>
      </NoticeBar>
      <ActionButtons :actions="caseActions(found, Boolean(loaded.data?.isOwner))" />
      <div class="split">
        <div class="stack">
          <DisputePapers :found="found" :beats="beats" />
          <section class="card">
            <h2>{{ t('经过与后续', 'The story so far, and what comes next') }}</h2>
            <StoryLine v-slot="{ beat }" :beats="beats">
              <p v-if="beat.members" class="ui-facts">
                {{ t('成员', 'Members') }} <PartyName v-for="member in beat.members" :id="member" :key="member" />
              </p>
              <details v-if="beat.evidence" class="ui-hint">
                <summary>{{ t('证明材料的指纹', 'Fingerprint of the evidence') }}</summary>
                <span class="code">{{ beat.evidence }}</span>
              </details>
            </StoryLine>
          </section>
        </div>
        <div class="stack">
          <MoneyCard v-if="found.deposit" :view="found" />
          <DisputeMoney v-else :found="found" />
          <section class="card">
            <h2>{{ t('当事各方', 'Who and what') }}</h2>
            <dl class="facts">
              <dt>{{ t('买方', 'Buyer') }}</dt>
              <dd><PartyName :id="found.order.buyer" /></dd>
              <dt>{{ t('卖方', 'Seller') }}</dt>
              <dd><PartyName :id="found.order.seller" /></dd>
              <dt>{{ t('交易中心', 'Exchange') }}</dt>
              <dd><PartyName :id="found.order.exchange" /></dd>
              <dt>{{ t('数据', 'Data') }}</dt>
              <dd><AssetName :code="found.order.asset" /></dd>
            </dl>
            <p class="ui-actions links no-print">
              <a :href="link('order', id)">{{ t('查看订单', 'Open the order') }}</a>
              <a v-if="found.order.listing" :href="link('product', found.order.listing)">{{
                t('查看挂牌条款', 'What was offered')
              }}</a>
            </p>
          </section>
        </div>
      </div>
    </template>
    <p v-else class="card empty">
      {{ t('该订单没有投诉。', 'Nobody has complained about this order.') }}
      <a :href="link('order', id)">{{ t('查看订单', 'Open the order') }}</a>
    </p>
  </LoadState>
  <ActionDialog />
</template>

<style scoped>
.links {
  margin-top: 14px;
}
</style>
