<!-- The payouts of one currency, and for their bank the files that it needs and makes. -->
<script setup lang="ts">
import { computed } from 'vue';
import { LoadState, may, t, useLoad } from '../../frame';
import { loadCustody } from '../../shared/accounts/custody';
import PayoutList from '../../shared/accounts/PayoutList.vue';
import { myId } from '../../shared/records/records';
import AccountFiles from './AccountFiles.vue';
import { useAccountIntake } from './accounts';
import { correctFailure } from './lines';
import OwnComputer from './OwnComputer.vue';
import PayoutFile from './PayoutFile.vue';

const { currency, isBank } = defineProps<{ currency: string; isBank: boolean }>();
const intake = useAccountIntake(currency);
const custody = useLoad(() => loadCustody({ currency, top: 1000 }), { live: true });
const payouts = computed(() => custody.data?.payouts.filter(({ bank }) => !isBank || bank === myId()) ?? []);
const openFiles = computed(() => [
  ...new Set(payouts.value.flatMap(({ status, file }) => (status === 'filed' && file) || [])),
]);
</script>

<template>
  <OwnComputer v-if="isBank">
    <div class="split">
      <PayoutFile :currency="currency" :open-files="openFiles" :intake="intake" />
      <AccountFiles :intake="intake" />
    </div>
  </OwnComputer>
  <LoadState :of="custody">
    <PayoutList
      v-if="payouts.length"
      :payouts="payouts"
      :correct="isBank && may('decide') ? correctFailure : undefined"
    />
    <p v-else class="card ui-empty">{{ t('尚无出金申请。', 'Nobody has asked for a payout yet.') }}</p>
  </LoadState>
</template>
