<script setup lang="ts">
// Saves the voucher of a trade, of a transaction, or of a record now or at a height.
import type { api } from '@sanquan/client';
import { downloadProof, get, useAttempt } from '../../frame';
import { ElButton } from '../../frame/widgets';
import { saveTradeVoucher } from './trade-voucher';

const props = defineProps<{ trade?: string; transaction?: string; record?: string; at?: string; link?: boolean }>();
const { busy, failure, attempt } = useAttempt();

async function save(): Promise<void> {
  const { trade, transaction, record = '', at } = props;
  try {
    if (trade) return await saveTradeVoucher(trade);
  } catch (error) {
    // A sale under older rules has only its transaction's voucher.
    if ((error as { code?: string }).code !== 'UNSUPPORTED') throw error;
  }
  if (transaction) return downloadProof(`${transaction.slice(0, 16)}.voucher`, `/v1/proofs/receipt/${transaction}`);
  // Only the next block certifies a height, so the newest one is asked for as the present state.
  const isPast = at && at !== (await get<api.NodeStatus>('/v1/status')).height;
  await downloadProof(`${record.replaceAll('/', '_')}.voucher`, '/v1/proofs/state', {
    key: record,
    at: isPast ? at : '',
  });
}
</script>

<template>
  <ElButton :link="link" type="primary" :loading="busy" @click="attempt(save)"><slot /></ElButton>
  <p v-if="failure" role="alert">{{ failure }}</p>
</template>
