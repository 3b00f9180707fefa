<!-- The offices' requests for an asset's file that wait for the reader's answer. -->
<script setup lang="ts">
import { NoticeBar, useLoad } from '../../frame';
import ActionButtons from '../forms/ActionButtons.vue';
import { myId } from '../records/records';
import type { Statement } from '../records/statements';
import { answerRequest, loadFileStatements, REQUEST_FORM } from './file-requests';
import RequestWords from './RequestWords.vue';

const { asset } = defineProps<{ asset: string }>();
const waitsForMe = ({ status, statement }: Statement) =>
  ['OPEN', 'OVERDUE'].includes(status) && statement.terms.addressees.includes(myId());
const requests = useLoad(async () => (await loadFileStatements(asset, REQUEST_FORM)).filter(waitsForMe), {
  live: true,
});
</script>

<template>
  <NoticeBar v-for="request in requests.data" :key="request.id" kind="warn" data-test="file-request">
    <RequestWords :request="request" />
    <ActionButtons :actions="answerRequest(request.id)" />
  </NoticeBar>
</template>
