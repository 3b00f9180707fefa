<!-- The work that an office starts itself: opening an application, crediting a deposit, paying out. -->
<script setup lang="ts">
import { FileDrop, hasRules4, link, may, NoticeBar, portal, route, t, useAttempt } from '../../frame';
import { isOffice } from '../../frame/offices';
import ActionButtons from '../forms/ActionButtons.vue';
import { applicationLink, openFile } from './application';
import { bankActions } from './banking';

const { failure, attempt } = useAttempt();
const open = (file: File) => attempt(async () => (location.hash = applicationLink((await openFile(file)).application)));
</script>

<template>
  <details
    :open="!portal"
    v-if="may('decide') && (isOffice('INFORMATISATION_AUTHORITY') || isOffice('EXCHANGE'))"
    class="card stack no-print"
  >
    <summary>{{ t('打开另行收到的加入申请', 'Open an application that came as a file') }}</summary>
    <FileDrop :label="t('申请文件', 'Application file')" @file="open">{{
      t('打开申请方发来的链接，或将其申请文件拖到此处', "Follow the applicant's link, or drop its file here")
    }}</FileDrop>
    <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
  </details>
  <section v-if="may('decide') && isOffice('SETTLEMENT_BANK')" class="card no-print">
    <h2>{{ t('入金与出金', 'Deposits and withdrawals') }}</h2>
    <ActionButtons :actions="bankActions()">
      <a v-if="route.page !== 'finance'" :href="link('finance')">{{ t('近期记录', 'Recent bookings') }}</a>
      <a v-if="hasRules4()" :href="link('bank')">{{ t('按银行流水记账', 'Book from a statement') }}</a>
    </ActionButtons>
  </section>
</template>
