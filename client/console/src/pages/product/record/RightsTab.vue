<!-- Where an asset comes from, who may use it, and the reader's ways to grant, sell or buy rights in it. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import { askSignIn, get, LoadState, me, t, useLoad } from '../../../frame';
import { isOffice } from '../../../frame/offices';
import { mandateToBuy, mandateToSell } from '../../../shared/accounts/mandates';
import { bidForOwnership, bookSale, sellOwnership } from '../../../shared/accounts/ownership-sale';
import { grantActions } from '../../../shared/assets/grants';
import { toneOf } from '../../../shared/assets/tone';
import ActionButtons from '../../../shared/forms/ActionButtons.vue';
import { makePicture } from '../../../shared/provenance/picture';
import ProvenancePicture from '../../../shared/provenance/ProvenancePicture.vue';
import RightsAt from './RightsAt.vue';

const { shown } = defineProps<{ shown: api.Asset }>();
const { code } = shown;
const provenance = useLoad(() => get<api.Provenance>(`/v1/assets/${code}/provenance`));
const hasPicture = computed(() => provenance.data && makePicture(provenance.data).boxes.length > 1);
const actions = computed(() => {
  if (toneOf(shown.effective_status) === 'bad') return [];
  if (shown.asset.owners.some(({ organisation }) => organisation === me.value?.id))
    return [...(shown.asset.certificate ? grantActions(shown) : []), sellOwnership(code), mandateToSell(code)];
  if (isOffice('EXCHANGE')) return [bookSale(code)];
  return isOffice('EXCHANGE_MEMBER') ? [bidForOwnership(code), mandateToBuy(code)] : [];
});
</script>

<template>
  <ActionButtons :actions="actions" />
  <section v-if="hasPicture || provenance.error" class="card">
    <h2>{{ t('来源与去向', 'Provenance') }}</h2>
    <LoadState :of="provenance"><ProvenancePicture v-if="provenance.data" :provenance="provenance.data" /></LoadState>
  </section>
  <RightsAt v-if="me" :code="code" />
  <section v-else class="card page-head">
    <h2>{{ t('谁有权使用', 'Who may use it') }}</h2>
    <button class="button" @click="askSignIn()">{{ t('登录查看授权', 'Sign in to see grants') }}</button>
  </section>
</template>
