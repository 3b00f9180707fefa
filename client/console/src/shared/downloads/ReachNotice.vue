<!-- Tries whether a seller's file can be reached, and says what it found. -->
<script setup lang="ts">
import { LoadState, useLoad } from '../../frame';
import { loadReach } from './reach';
import ReachState from './ReachState.vue';

const { seller, asset, content } = defineProps<{ seller: string; asset: string; content?: string }>();
const reach = useLoad(() => loadReach(seller, asset, content));
</script>

<template>
  <LoadState :of="reach"><ReachState v-if="reach.data" :reach="reach.data" /></LoadState>
</template>
