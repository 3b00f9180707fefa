<!-- One request to an exchange or a bank: what was asked, how it stands, and the reader's buttons. -->
<script setup lang="ts">
import { computed } from 'vue';
import { dateTime, me, money, PartyName, t, useLoad, visible } from '../../frame';
import ActionButtons from '../forms/ActionButtons.vue';
import './accounts.css';
import { closedRequest, loadDeals } from './deals';
import { amountIn, isOpen, requestActions, takeBack, valueIn, type Request } from './requests';

const { request } = defineProps<{ request: Request }>();
const terms = computed(() => request.statement.terms);
const isMine = computed(() => request.statement.signer === me.value?.id);
const titles = computed<Record<string, string>>(() => ({
  'membership-request': t('入会申请', 'Request for membership'),
  'deposit-notice': t('入金', 'Deposit'),
  'withdrawal-request': t('出金', 'Withdrawal'),
}));
// A withdrawal stays open until its holder has signed the bank's draft.
const mayHaveDraft = computed(() => isOpen(request) && terms.value.form === 'withdrawal-request');
const drafted = useLoad(
  async () =>
    mayHaveDraft.value &&
    (await loadDeals()).some(({ draft }) => draft.operations.map(closedRequest).includes(request.id)),
);
const state = computed(() => {
  if (drafted.data) return { tone: 'warn', words: t('待持有方确认', 'Waiting for the holder') };
  if (isOpen(request)) return { tone: 'warn', words: t('待办理', 'Waiting') };
  if (request.status !== 'ANSWERED') return { tone: '', words: t('已撤回', 'Taken back') };
  return request.decision?.statement.terms.negative
    ? { tone: 'bad', words: t('已驳回', 'Declined') }
    : { tone: 'good', words: t('已受理', 'Accepted') };
});
const reason = computed(() => request.decision && valueIn(request.decision, 'reason'));
const actions = computed(() => {
  if (!isOpen(request) || drafted.data) return [];
  if (isMine.value) return [takeBack(request.id)];
  return terms.value.addressees.includes(me.value?.id ?? '') ? requestActions(request) : [];
});
</script>

<template>
  <div class="account-line">
    <div>
      <div class="row">
        <strong>{{ titles[terms.form] }}</strong>
        <span class="badge" :class="state.tone">{{ state.words }}</span>
      </div>
      <p class="muted">
        <PartyName :id="isMine ? terms.addressees[0] : request.statement.signer" /> ·
        {{ dateTime(request.statement.made_ms) }}
      </p>
      <blockquote v-if="reason" translate="no">{{ visible(reason) }}</blockquote>
    </div>
    <strong v-if="amountIn(request)" class="ui-price">{{ money(amountIn(request)) }}</strong>
    <ActionButtons :actions="actions" />
  </div>
</template>
