<!-- Divides a whole among organisations: the ownership of an asset, or the price of a listing. -->
<script setup lang="ts">
import { t, word } from '../../frame';
import { ElButton, ElInput } from '../../frame/widgets';
import type { Share } from './form';
import PartyInput from './PartyInput.vue';

defineProps<{ parts?: readonly string[] }>();
const shares = defineModel<Share[]>({ required: true });
</script>

<template>
  <div v-for="(share, index) in shares" :key="index" class="ui-share">
    <select v-if="parts" v-model="share.part" class="ui-input" :aria-label="t('款项', 'Paid as')">
      <option v-for="part in parts" :key="part" :value="part">{{ word(part) }}</option>
    </select>
    <PartyInput v-model="share.organisation" :aria-label="t('机构', 'Organisation')" />
    <ElInput v-model="share.percent" inputmode="decimal" :aria-label="t('百分比', 'Per cent')"
      ><template #suffix>%</template></ElInput
    >
    <ElButton v-if="shares.length > 1" text @click="shares = shares.filter((other) => other !== share)">{{
      t('移除', 'Remove')
    }}</ElButton>
  </div>
  <ElButton @click="shares = [...shares, { part: 'OWNER', organisation: '', percent: '' }]">{{
    t('添加机构', 'Add an organisation')
  }}</ElButton>
</template>
