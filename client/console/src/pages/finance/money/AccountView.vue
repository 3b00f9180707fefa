<!-- An organisation's balance, and its ways to put money in and take it out. -->
<script setup lang="ts">
import { computed, watch } from 'vue';
import { LoadState, may, money, NoticeBar, PowerNotice, revision, route, t, useLoad } from '../../../frame';
import { officeNames } from '../../../frame/offices';
import { loadBalances } from '../../../shared/accounts/banking';
import CorrectionList from '../../../shared/accounts/CorrectionList.vue';
import { loadCustody } from '../../../shared/accounts/custody';
import DealList from '../../../shared/accounts/DealList.vue';
import { loadDeals } from '../../../shared/accounts/deals';
import PayoutList from '../../../shared/accounts/PayoutList.vue';
import PortalContact from '../../../shared/accounts/PortalContact.vue';
import RequestItem from '../../../shared/accounts/RequestItem.vue';
import { isOpen, loadRequests } from '../../../shared/accounts/requests';
import UsageCard from '../../../shared/calls/UsageCard.vue';
import IncomeSummary from '../../../shared/figures/IncomeSummary.vue';
import { loadSums, paidRows } from '../../../shared/figures/sums';
import ActionButtons from '../../../shared/forms/ActionButtons.vue';
import { myId } from '../../../shared/records/records';
import { hasRequests } from '../../../shared/records/statements';
import { claimMoney, deposit, withdraw } from './account';
import CustodyCard from './CustodyCard.vue';
import PendingMoney from './PendingMoney.vue';
import PayoutAccount from '../../../shared/accounts/PayoutAccount.vue';
import { requestPayout } from '../../../shared/accounts/payouts';

const CLOSED_MAX = 10;
const account = useLoad(
  async () => {
    const [balances, all, custody] = await Promise.all([
      loadBalances(myId()),
      loadRequests(myId()),
      loadCustody({ party: myId() }),
    ]);
    const requests = all.filter(({ statement }) => statement.terms.form !== 'membership-request');
    const closed = requests.filter((request) => !isOpen(request));
    const open = requests.filter(isOpen);
    const awaitsPayout = open.some(({ statement }) => statement.terms.form === 'withdrawal-request');
    const deals = awaitsPayout ? (await loadDeals()).length : 0;
    return { balances: { CNY: '0', ...balances }, custody, open, closed, news: `${closed.length} ${deals}` };
  },
  { live: true },
);
const sums = useLoad(() => loadSums({ party: myId() }));
// Otherwise a price that has just been paid out would be both available and pending.
watch(
  () => account.data && JSON.stringify(account.data.balances),
  (_, before) => before && sums.reload(),
);
const requests = computed(() => account.data && [...account.data.open, ...account.data.closed.slice(0, CLOSED_MAX)]);
const custody = computed(() => account.data?.custody);
const actions = computed(() => {
  if (!custody.value) return [];
  const { accounts, registrations } = custody.value;
  // Requests to the bank are in yuan, and serve only for claims once yuan have a custody account.
  const asks = hasRequests.value && !accounts.some(({ currency }) => currency === 'CNY');
  return [
    ...(asks && (may('spend') || may('payout')) ? [deposit(route.query.amount)] : []),
    ...(asks && may('payout') ? [withdraw()] : []),
    ...registrations.filter((one) => one.account && may('payout')).map(requestPayout),
    ...(hasRequests.value && !asks && (may('spend') || may('payout')) ? [claimMoney()] : []),
  ];
});
// An answer of the bank may bring a payout to confirm. Drafts cost much, so only a waiting withdrawal reads them at each block.
watch(
  () => account.data?.news,
  (_, before) => before === undefined || revision.value++,
);
</script>

<template>
  <LoadState :of="sums">
    <IncomeSummary v-if="sums.data && paidRows(sums.data, 'totals').length" :sums="sums.data" />
  </LoadState>
  <div class="split account">
    <div class="stack">
      <section class="card stack">
        <LoadState :of="account">
          <div data-test="balance">
            <p class="eyebrow">{{ t('可用余额', 'Available') }}</p>
            <div v-for="(amount, currency) in account.data?.balances" :key="currency" class="price">
              {{ money(amount, currency) }}
            </div>
          </div>
        </LoadState>
        <ActionButtons :actions="actions" />
        <PowerNotice power="payout" />
        <NoticeBar v-if="!hasRequests">{{
          t(
            `入金或出金请联系${officeNames('SETTLEMENT_BANK')}。出金须由贵方在本页确认。`,
            `To deposit or withdraw money, ask ${officeNames('SETTLEMENT_BANK')}. You confirm a payout on this page.`,
          )
        }}</NoticeBar>
      </section>
      <PendingMoney v-if="account.data" :sums="sums.data" :payouts="account.data.custody.payouts" />
      <DealList />
      <UsageCard />
      <template v-if="custody">
        <CustodyCard v-for="one in custody.accounts" :key="one.currency + one.bank" :account="one" />
        <CorrectionList :corrections="custody.corrections" />
        <PayoutList :payouts="custody.payouts" />
      </template>
      <section v-if="requests?.length" class="card">
        <h2>{{ t('向银行提出的申请', 'Your requests to the bank') }}</h2>
        <RequestItem v-for="request in requests" :key="request.id" :request="request" />
      </section>
    </div>
    <div class="stack">
      <template v-if="custody">
        <PayoutAccount
          v-for="one in custody.registrations"
          :key="one.currency"
          :registration="one"
          :accounts="custody.accounts"
        />
      </template>
      <PortalContact />
    </div>
  </div>
</template>

<style scoped>
.account:has(> :empty) {
  display: block;
}
</style>
