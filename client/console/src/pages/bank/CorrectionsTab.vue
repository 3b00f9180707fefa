<!-- The corrections that were made, and for a bank those that wait and the lines that it may ask to correct. -->
<script setup lang="ts">
import { LoadState, t, useLoad } from '../../frame';
import CorrectionList from '../../shared/accounts/CorrectionList.vue';
import { loadCustody } from '../../shared/accounts/custody';
import DealList from '../../shared/accounts/DealList.vue';
import BookedLines from './BookedLines.vue';

/** Only a bank has a `lastDay`, that of its newest line. */
const { currency } = defineProps<{ currency: string; lastDay?: number }>();
const custody = useLoad(() => loadCustody({ currency }), { live: true });
</script>

<template>
  <DealList only-corrections />
  <BookedLines v-if="lastDay !== undefined" :currency="currency" :last-day="lastDay" />
  <LoadState :of="custody">
    <CorrectionList v-if="custody.data?.corrections.length" :corrections="custody.data.corrections" />
    <p v-else class="card ui-empty">{{ t('尚无入账更正。', 'No credit has been corrected.') }}</p>
  </LoadState>
</template>
