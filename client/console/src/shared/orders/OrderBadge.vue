<!-- An order's state. -->
<script setup lang="ts">
import type { Case } from '../../frame/refunds';
import { badgesOf } from '../records/order-account';

defineProps<{ view: Case }>();
</script>

<template>
  <span v-for="{ text, tone } in badgesOf(view)" :key="text" class="badge" :class="tone" data-test="order-state">{{
    text
  }}</span>
</template>
