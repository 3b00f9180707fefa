<!-- The account that a member's payouts in one currency go to, and a change of it that still waits. -->
<script setup lang="ts">
import { computed } from 'vue';
import { dateTime, may, NoticeBar, PartyName, PowerNotice, t } from '../../frame';
import type { CustodyAccount, Registration } from './custody';
import ActionButtons from '../forms/ActionButtons.vue';
import PaperReaders from '../papers/PaperReaders.vue';
import AccountPaper from './AccountPaper.vue';
import { registerAccount, withdrawChange } from './payouts';

const { registration, accounts } = defineProps<{ registration: Registration; accounts: CustodyAccount[] }>();
const actions = computed(() => [
  ...(may('administer') ? [registerAccount(registration, accounts)] : []),
  ...(registration.next_from && (may('administer') || may('payout')) ? [withdrawChange(registration)] : []),
]);
</script>

<template>
  <section class="card stack">
    <h2>
      {{ t('收款账户', 'Your account for payouts') }}
      <span v-if="registration.currency !== 'CNY'" translate="no">{{ registration.currency }}</span>
    </h2>
    <template v-if="registration.account && registration.bank">
      <p>{{ t('付款银行：', 'Paid by ') }}<PartyName :id="registration.bank" /></p>
      <AccountPaper :bank="registration.bank" :digest="registration.account" />
      <PaperReaders :topic="`account/${registration.bank}`" />
    </template>
    <template v-else>
      <p>{{ t('出金前，请先登记贵方的银行账户。', 'Register your bank account before you withdraw money.') }}</p>
      <PowerNotice power="administer" />
    </template>
    <NoticeBar v-if="registration.next_from" kind="warn">{{
      t(
        `新账户将于 ${dateTime(registration.next_from)} 生效，此前申请的出金仍汇至原账户。如非贵方本意，请立即撤回。`,
        `A new account counts from ${dateTime(registration.next_from)}. Payouts asked for before then go to the old one. If you did not want this, stop the change now.`,
      )
    }}</NoticeBar>
    <AccountPaper
      v-if="registration.next_account && registration.next_bank"
      :bank="registration.next_bank"
      :digest="registration.next_account"
    />
    <ActionButtons :actions="actions" />
  </section>
</template>
