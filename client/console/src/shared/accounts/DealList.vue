<!-- Payouts, corrections and sales of ownership that still lack a signature. -->
<script setup lang="ts">
import { AssetName, dateTime, LoadState, me, money, PartyName, partyName, t, useLoad } from '../../frame';
import ActionButtons from '../forms/ActionButtons.vue';
import { dealActions, loadDeals, type Deal } from './deals';

const { onlyCorrections } = defineProps<{ onlyCorrections?: boolean }>();
const deals = useLoad(async () => (await loadDeals()).filter((deal) => !onlyCorrections || deal.correct_credit));
const names = ({ missing }: Deal) => missing.map((id) => partyName(id)).join(t('、', ', '));
</script>

<template>
  <LoadState v-if="deals.error" :of="deals" />
  <section v-else-if="deals.data?.length" class="card">
    <h2>{{ t('等待签署', 'Waiting for a signature') }}</h2>
    <div v-for="deal in deals.data" :key="deal.id" class="account-line">
      <div>
        <div class="row">
          <template v-if="deal.sale">
            <strong>{{ t('所有权转让', 'Sale of ownership') }}</strong>
            <AssetName :code="deal.sale.asset" />
          </template>
          <strong v-else-if="deal.correct_credit">{{ t('入账更正', 'Correction of a credit') }}</strong>
          <strong v-else>{{ t('出金', 'Withdrawal') }}</strong>
          <span v-if="deal.missing.includes(me?.id ?? '')" class="badge warn">{{ t('请贵方办理', 'Your turn') }}</span>
        </div>
        <p v-if="deal.sale">
          {{ t('卖方', 'From') }} <PartyName :id="deal.sale.seller" /> {{ t('· 买方', 'to') }}
          <PartyName :id="deal.sale.buyer" />
        </p>
        <p class="muted">
          {{ t('待签署：', 'Still to sign: ') }}<span translate="no">{{ names(deal) }}</span> · {{ t('截止', 'Due') }}
          {{ dateTime(deal.draft.expires_ms) }}
        </p>
      </div>
      <strong class="ui-price">{{
        money(deal.sale?.price ?? (deal.redeem_money ?? deal.correct_credit)?.money)
      }}</strong>
      <ActionButtons :actions="dealActions(deal)" />
    </div>
  </section>
</template>
