<!-- Money in and out: a holder's account, or a bank's counter. -->
<script setup lang="ts">
import { me, revision, SignInPrompt, t } from '../../frame';
import { isOffice } from '../../frame/offices';
import '../desk/desk.css';
import ActionDialog from '../desk/forms/ActionDialog.vue';
import OfficeWork from '../join/OfficeWork.vue';
import WaitingRequests from '../join/WaitingRequests.vue';
import AccountView from './AccountView.vue';
import BookingList from './BookingList.vue';
import DealList from './DealList.vue';
</script>

<template>
  <div>
    <div class="page-head">
      <h1>{{ t('资金', 'Money') }}</h1>
      <button v-if="me" class="button no-print" type="button" @click="revision++">{{ t('刷新', 'Refresh') }}</button>
    </div>
    <SignInPrompt v-if="!me" />
    <template v-else-if="isOffice('SETTLEMENT_BANK')">
      <OfficeWork />
      <WaitingRequests />
      <DealList />
      <BookingList />
    </template>
    <AccountView v-else />
    <ActionDialog />
  </div>
</template>
