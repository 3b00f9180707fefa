<!-- A request in its addressee's inbox. -->
<script setup lang="ts">
import { LoadState, useLoad } from '../../frame';
import { loadStatement } from '../records/statements';
import RequestItem from './RequestItem.vue';

const { id } = defineProps<{ id: string }>();
const request = useLoad(() => loadStatement(id));
</script>

<template>
  <LoadState :of="request"><RequestItem v-if="request.data" :request="request.data" /></LoadState>
</template>
