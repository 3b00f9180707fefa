<!-- Tenders for franchises, also for visitors: #/tender lists them, and #/tender/ID shows one. -->
<script setup lang="ts">
import { route } from '../../frame';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import TenderList from './TenderList.vue';
import TenderView from './TenderView.vue';
</script>

<template>
  <TenderView v-if="route.id" :id="route.id" :key="route.id" />
  <TenderList v-else />
  <ActionDialog />
</template>
