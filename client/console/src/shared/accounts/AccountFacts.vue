<!-- The number of a payout account. The ledger has only its digest, so it is read from the account's paper. -->
<script setup lang="ts">
import { computed } from 'vue';
import { LoadState, t, useLoad } from '../../frame';
import type { Paper } from '../papers/papers';
import { readAccount } from './account-papers';
import TextFacts from './TextFacts.vue';

const { paper } = defineProps<{ paper: Paper }>();
// The paper is listed anew at every block, but its content never changes.
const first = computed<Paper>((before) => (before?.name === paper.name ? before : paper));
const details = useLoad(() => readAccount(first.value));
</script>

<template>
  <LoadState :of="details">
    <TextFacts
      :facts="[
        [t('户名', 'Account name'), details.data?.holder],
        [t('账号', 'Account number'), details.data?.account.replace(/.{4}(?=.)/g, '$& ')],
        [t('开户银行', 'Account at'), details.data?.branch],
      ]"
    />
  </LoadState>
</template>
