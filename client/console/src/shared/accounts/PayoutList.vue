<!-- Payouts with their states, and what the member, the bank or a regulator can do about each. -->
<script setup lang="ts">
import { dateTime, hasPassed, may, money, PartyName, t, useLoad, visible } from '../../frame';
import { isOffice } from '../../frame/offices';
import ActionButtons from '../forms/ActionButtons.vue';
import type { Action } from '../forms/form';
import SomeOf from '../lists/SomeOf.vue';
import { myId } from '../records/records';
import { lackingAccountText, loadStalledCurrencies } from './account-papers';
import './accounts.css';
import { cancelPayout, failPayout, isOpenPayout, judgePayout, type Payout } from './custody';

/** `correct` is the bank's way to undo a failure that it reported by mistake. */
const { payouts, correct } = defineProps<{ payouts: Payout[]; correct?: (payout: Payout) => Action }>();

const isOwnRequest = ({ member, status }: Payout) => member === myId() && status === 'requested';
const stalled = useLoad<string[]>(async () => (payouts.some(isOwnRequest) ? loadStalledCurrencies() : []));

const TONES: Record<string, string> = { requested: 'warn', confirmed: 'good', failed: 'bad', returned: 'bad' };
const stateName = ({ status }: Payout) =>
  ({
    requested: t('等待银行办理', 'Waits for the bank'),
    filed: t('银行汇款中', 'Being transferred'),
    confirmed: t('已汇出', 'Paid'),
    cancelled: t('已撤销', 'Cancelled'),
    failed: t('汇款失败，款项已退回', 'Failed; money back'),
    returned: t('被退汇，款项已退回', 'Returned; money back'),
  })[status];
const isOverdue = (one: Payout) => isOpenPayout(one) && one.due && hasPassed(one.due);

function actionsOf(one: Payout) {
  if (one.member === myId()) return one.status === 'requested' && may('payout') ? [cancelPayout(one.payout)] : [];
  if (correct && one.status === 'failed' && one.member && Number(one.file)) return [correct(one)];
  if (!isOpenPayout(one) || !may('decide')) return [];
  if (one.bank === myId()) return [failPayout(one.payout)];
  return isOverdue(one) && isOffice('INFORMATISATION_AUTHORITY') ? judgePayout(one.payout) : [];
}
</script>

<template>
  <section v-if="payouts.length" class="card">
    <h2>{{ t('出金记录', 'Payouts') }}</h2>
    <SomeOf v-slot="{ shown }" :items="payouts">
      <div v-for="one in shown" :key="one.payout" class="account-line">
        <div>
          <div class="row">
            <span v-if="!one.member">{{
              t(`退回第 ${one.sends_back} 笔流水`, `Return of line ${one.sends_back}`)
            }}</span>
            <PartyName v-else-if="one.member !== myId()" :id="one.member" />
            <span class="badge" :class="TONES[one.status]">{{ stateName(one) }}</span>
            <span v-if="isOverdue(one)" class="badge bad">{{ t('已逾期', 'Overdue') }}</span>
          </div>
          <p class="ui-facts">
            <span>{{ dateTime(one.requested) }}</span>
            <span class="code">{{ one.payout }}</span>
            <span v-if="Number(one.file) && one.member !== myId()">{{
              t(`第 ${one.file} 号文件`, `File ${one.file}`)
            }}</span>
          </p>
          <p v-if="isOwnRequest(one) && stalled.data?.includes(one.currency)" class="ui-mistake">
            {{ lackingAccountText() }}
          </p>
          <p v-if="one.reason" translate="no">{{ visible(one.reason) }}</p>
        </div>
        <strong class="ui-price">{{ money(one.amount, one.currency) }}</strong>
        <ActionButtons :actions="actionsOf(one)" />
      </div>
    </SomeOf>
  </section>
</template>
