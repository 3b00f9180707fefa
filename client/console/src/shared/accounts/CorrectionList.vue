<!-- Credits that a bank took back, with the member's appeal. -->
<script setup lang="ts">
import { dateTime, hasPassed, money, PartyName, t, visible } from '../../frame';
import { appealStop } from '../assets/appeal';
import ActionButtons from '../forms/ActionButtons.vue';
import { myId } from '../records/records';
import './accounts.css';
import type { Correction } from './custody';

defineProps<{ corrections: Correction[] }>();

const stateName = ({ status }: Correction) =>
  ({ appealed: t('申诉中', 'Under appeal'), overruled: t('已撤销，款项已退回', 'Overruled; money back') })[status] ??
  t('已扣回', 'Taken back');
const mayAppeal = ({ member, status, appeal_before }: Correction) =>
  member === myId() && status === 'in-force' && appeal_before && !hasPassed(appeal_before);
</script>

<template>
  <section v-if="corrections.length" class="card">
    <h2>{{ t('入账更正', 'Corrected credits') }}</h2>
    <div v-for="one in corrections" :key="one.correction" class="account-line">
      <div>
        <div class="row">
          <PartyName v-if="one.member !== myId()" :id="one.member" />
          <span class="badge" :class="one.status === 'overruled' ? 'good' : 'warn'">{{ stateName(one) }}</span>
        </div>
        <p translate="no">{{ visible(one.reason) }}</p>
        <p class="muted">
          {{ dateTime(one.time) }} · {{ t('签署方：', 'Signed by ') }}<PartyName :id="one.bank" />{{ t('、', ' and ')
          }}<PartyName :id="one.office" />
        </p>
      </div>
      <strong class="ui-price">{{ money(one.taken, one.currency) }}</strong>
      <ActionButtons v-if="mayAppeal(one)" :actions="[appealStop(one.stop)]">
        <span class="muted">{{ t('申诉截止', 'Possible until') }} {{ dateTime(one.appeal_before) }}</span>
      </ActionButtons>
    </div>
  </section>
</template>
