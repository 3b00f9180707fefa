<!-- One key: what it may do, what it has spent today, and the reader's buttons. -->
<script setup lang="ts">
import { computed, shallowRef } from 'vue';
import { may, money, t, type Money, type Person } from '../../../frame';
import { powerName, powersIn } from '../../../frame/powers';
import { credentials } from '../../../frame/session';
import { capital, listed } from '../../../frame/signing/sentences/marks';
import { checkCode } from '../../../shared/accounts/new-keys';
import { loadCommitments, type Commitments } from './commitments';
import RemovalDialog from './RemovalDialog.vue';
import { keyName, remove } from './team';

const { person } = defineProps<{ person: Person }>();
defineEmits<{ change: [] }>();
const isMine = computed(() => person.key_id === credentials.value?.signer.id);
const powers = computed(() => {
  const held = powersIn(person.powers);
  if (held.includes('administer')) return t('管理员：全部权限，不设限额', 'Administrator: all powers, no limit');
  return capital(listed(held.map(powerName))) || t('仅限交付', 'Only delivers');
});
const begun = shallowRef<Commitments>();

async function startRemoval() {
  // SECURITY: a list that fails to load must not hold up the removal of a stolen key.
  const found = await loadCommitments(person.key_id).catch(() => undefined);
  if (found?.commitments.length) begun.value = found;
  else await remove(person);
}

function spending(limit: Money) {
  const spent = money(
    person.spent_today.find(({ currency }) => currency === limit.currency)?.amount ?? 0,
    limit.currency,
  );
  return t(`今日已用 ${spent}，限额 ${money(limit)}`, `${spent} of ${money(limit)} spent today`);
}
</script>

<template>
  <div class="account-line" data-test="person">
    <div>
      <div class="row">
        <strong translate="no">{{ keyName(person) }}</strong>
        <span v-if="isMine" class="badge good">{{ t('当前密钥', 'You') }}</span>
        <span v-if="!person.live" class="badge warn">{{ t('不在有效期', 'Not in force') }}</span>
        <span class="code muted">{{ checkCode(person.key_id) }}</span>
      </div>
      <p class="muted">{{ powers }}</p>
      <p v-for="limit in person.daily" :key="limit.currency">{{ spending(limit) }}</p>
    </div>
    <div class="row no-print">
      <button v-if="may('administer') && person.kind === 'TEAM'" class="button" @click="$emit('change')">
        {{ t('修改', 'Change') }}
      </button>
      <button v-if="isMine ? person.kind === 'TEAM' : may('administer')" class="button" @click="startRemoval">
        {{ isMine ? t('退出团队', 'Leave the team') : t('移除', 'Remove') }}
      </button>
    </div>
    <RemovalDialog v-if="begun" :person="person" :begun="begun" :may-keep="!isMine" @close="begun = undefined" />
  </div>
</template>
