<!-- Money in and out: a holder's account, or a bank's counter. -->
<script setup lang="ts">
import { me, revision, SignInPrompt, t } from '../../frame';
import { isOffice } from '../../frame/offices';
import DealList from '../../shared/accounts/DealList.vue';
import OfficeWork from '../../shared/accounts/OfficeWork.vue';
import WaitingRequests from '../../shared/accounts/WaitingRequests.vue';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import '../../shared/forms/desk.css';
import AccountView from './AccountView.vue';
import BookingList from './BookingList.vue';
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
