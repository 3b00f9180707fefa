<!-- The custody accounts of one currency: the bank's day, or what a supervisor sees of it. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import {
  hasRules4,
  link,
  LoadState,
  may,
  me,
  PageTabs,
  revision,
  route,
  SignInPrompt,
  t,
  useLoad,
  visible,
  hasRules5,
} from '../../frame';
import { isOffice } from '../../frame/offices';
import '../../shared/accounts/accounts.css';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import { loadRecords, myId } from '../../shared/records/records';
import CorrectionsTab from './CorrectionsTab.vue';
import DaysTab from './DaysTab.vue';
import { changeCustody, openCustody } from './opening';
import InheritedLines from './InheritedLines.vue';
import OwnComputer from './OwnComputer.vue';
import PayoutsTab from './PayoutsTab.vue';
import StatementImport from './StatementImport.vue';
import WaitingLines from './WaitingLines.vue';

const isBank = isOffice('SETTLEMENT_BANK');
const heads = useLoad(
  async () => {
    const all = me.value && hasRules4() ? await loadRecords<Required<api.CustodyRecord>>('custody/') : [];
    return all.map(({ record }) => record).filter(({ bank }) => !isBank || bank === myId());
  },
  { live: true },
);
const currencies = computed(() => [...new Set(heads.data?.map(({ terms }) => terms.currency))]);
const currency = computed(
  () => [route.query.currency, 'CNY'].find((code) => currencies.value.includes(code)) ?? currencies.value[0],
);
const own = computed(() => heads.data?.find(({ terms }) => isBank && terms.currency === currency.value));
const actions = computed(() => [
  ...(own.value && may('administer') ? [changeCustody(own.value)] : []),
  openCustody(currencies.value),
]);

const tabs = isBank ? ['statement', 'waiting', 'payouts', 'days', 'corrections'] : ['days', 'payouts', 'corrections'];
const tab = tabs.includes(route.id) ? route.id : tabs[0];
const titleOf = (id: string) =>
  ({
    statement: t('导入流水', 'Statement'),
    waiting: t('待处理流水', 'Waiting lines'),
    payouts: t('出金', 'Payouts'),
    days: t('日终对账', 'Reconciliation'),
    corrections: t('入账更正', 'Corrections'),
  })[id] ?? id;
</script>

<template>
  <div>
    <div class="page-head">
      <div>
        <h1>{{ t('资金存管', 'Custody') }}</h1>
        <p v-if="own" class="muted" translate="no">
          {{ visible(`${own.terms.account_name} · ${own.terms.account_number}`) }}
        </p>
      </div>
      <ActionButtons v-if="me" :actions="isBank && may('decide') && hasRules4() && heads.data ? actions : []">
        <button class="button" type="button" @click="revision++">{{ t('刷新', 'Refresh') }}</button>
      </ActionButtons>
    </div>
    <SignInPrompt v-if="!me" />
    <LoadState v-else :of="heads">
      <p v-if="!currency" class="card ui-empty">
        {{
          t(
            '尚未开立存管账户，入金和出金由银行手工记账。',
            'No custody account is open, so the bank books deposits and payouts by hand.',
          )
        }}
      </p>
      <div v-else :key="currency" class="stack">
        <nav v-if="currencies.length > 1" class="chips" :aria-label="t('币种', 'Currency')" translate="no">
          <a
            v-for="code in currencies"
            :key="code"
            :href="link('bank', tab, { currency: code })"
            :aria-current="code === currency || undefined"
            >{{ code }}</a
          >
        </nav>
        <PageTabs
          :label="t('存管栏目', 'Custody sections')"
          :current="tab"
          :tabs="tabs.map((id) => ({ id, title: titleOf(id), href: link('bank', id, { currency }) }))"
        />
        <InheritedLines v-if="tab === 'waiting' && isBank && hasRules5()" :currency="currency" />
        <OwnComputer v-if="own && tab === 'statement'"><StatementImport :head="own" /></OwnComputer>
        <OwnComputer v-else-if="tab === 'waiting'"><WaitingLines :currency="currency" /></OwnComputer>
        <PayoutsTab v-else-if="tab === 'payouts'" :currency="currency" :is-bank="isBank" />
        <DaysTab v-else-if="tab === 'days'" :currency="currency" :is-bank="isBank" />
        <CorrectionsTab v-else :currency="currency" :last-day="own?.day" />
      </div>
    </LoadState>
    <ActionDialog />
  </div>
</template>
