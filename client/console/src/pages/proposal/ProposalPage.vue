<!-- The leading group's proposals: #/proposal lists them, and #/proposal/ID shows one. -->
<script setup lang="ts">
import { me, route, SignInPrompt, t } from '../../frame';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import ProposalList from './ProposalList.vue';
import ProposalView from './ProposalView.vue';
</script>

<template>
  <template v-if="!me">
    <h1>{{ t('提案', 'Proposals') }}</h1>
    <SignInPrompt />
  </template>
  <ProposalView v-else-if="route.id" :id="route.id" />
  <ProposalList v-else />
  <ActionDialog />
</template>
