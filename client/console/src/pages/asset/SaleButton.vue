<!-- The reader's ways to describe, sell or buy a whole asset. The page needs an ActionDialog. -->
<script setup lang="ts">
import { computed } from 'vue';
import { me } from '../../frame';
import { isOffice } from '../../frame/offices';
import { mandateToBuy, mandateToSell } from '../../shared/accounts/mandates';
import { bidForOwnership, bookSale, sellOwnership } from '../../shared/accounts/ownership-sale';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import '../../shared/forms/desk.css';
import { editDescription } from '../../shared/registration/revision';

const { code, owners } = defineProps<{ code: string; owners: string[] }>();
const actions = computed(() => {
  if (owners.includes(me.value?.id ?? '')) return [editDescription(code), sellOwnership(code), mandateToSell(code)];
  if (isOffice('EXCHANGE')) return [bookSale(code)];
  return isOffice('EXCHANGE_MEMBER') ? [bidForOwnership(code), mandateToBuy(code)] : [];
});
</script>

<template>
  <ActionButtons :actions="actions" />
</template>
