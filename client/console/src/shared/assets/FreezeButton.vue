<script setup lang="ts">
// Lets an authority freeze the asset or lift its freeze. The dry run before signing applies the exact rules.
import type { api } from '@sanquan/client';
import { computed, reactive, ref } from 'vue';
import { ledgerTime, me, t, transact } from '../../frame';
import { fingerprint } from '../../frame/fingerprint';
import { ElButton, ElDialog, ElInput } from '../../frame/widgets';
import { keepTyped } from '../forms/typed';

const HOUR_MS = 3_600_000;
const props = defineProps<{ shown: api.Asset }>();
const mayFreeze = computed(() =>
  [
    'informatisation-authority',
    'secrecy-authority',
    'cyber-security-authority',
    `sector-authority/${props.shown.sector}`,
  ].some((role) => me.value?.roles.includes(role)),
);
const isFrozen = computed(() => props.shown.freeze !== undefined);
const label = computed(() => (isFrozen.value ? t('解除冻结', 'Lift the freeze') : t('冻结', 'Freeze')));
const isOpen = ref(false);
const reason = ref('');
const evidence = ref('');
const hours = ref('0.5');
keepTyped(`freeze.${props.shown.code}`, reactive({ reason, evidence, hours }));

async function send(): Promise<void> {
  const terms = { subject: `asset/${props.shown.code}`, reason: reason.value };
  const expires_ms = String(ledgerTime() + Math.round(Number(hours.value) * HOUR_MS));
  const freeze = { ...terms, expires_ms, evidence: fingerprint(evidence.value) };
  isOpen.value = false;
  if (await transact([isFrozen.value ? { lift_freeze: terms } : { freeze }])) reason.value = '';
}
</script>

<template>
  <ElButton v-if="mayFreeze" type="danger" @click="isOpen = true">{{ label }}</ElButton>
  <ElDialog v-model="isOpen" append-to-body width="min(520px, 94vw)" :title="label">
    <form @submit.prevent="send">
      <label
        >{{ t('理由（所有权人可见）', 'Reason (the owners will see it)') }}<ElInput v-model="reason" required
      /></label>
      <template v-if="!isFrozen">
        <label
          >{{ t('文书编号（账本只记录其指纹）', 'Case number (the ledger keeps only its fingerprint)')
          }}<ElInput v-model="evidence" required
        /></label>
        <label
          >{{ t('冻结时长（小时）', 'Length in hours')
          }}<ElInput v-model="hours" type="number" min="0.1" max="8760" step="any" required
        /></label>
        <span class="muted">{{
          t(
            '领导小组未按期追认的，冻结将提前失效。',
            'The freeze ends early unless the leading group ratifies it in time.',
          )
        }}</span>
      </template>
      <ElButton type="primary" native-type="submit">{{ t('下一步', 'Continue') }}</ElButton>
    </form>
  </ElDialog>
</template>

<style scoped>
form {
  display: grid;
  gap: 14px;
}
</style>
