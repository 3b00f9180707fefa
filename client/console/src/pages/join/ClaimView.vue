<!-- An application for a new key, as the organisation follows it and as the authority decides it. -->
<script setup lang="ts">
import { computed, watchEffect } from 'vue';
import {
  link,
  LoadState,
  may,
  me,
  NoticeBar,
  PartyName,
  PowerNotice,
  SignInPrompt,
  StoryLine,
  t,
  useLoad,
} from '../../frame';
import { isOffice } from '../../frame/offices';
import { signInWith } from '../../frame/signing/keys';
import { newKey, openLink } from '../../shared/accounts/application';
import { checkCode } from '../../shared/accounts/new-keys';
import { isDrafted } from '../../shared/accounts/open-applications';
import { readsPapers } from '../../shared/accounts/papers';
import PortalContact from '../../shared/accounts/PortalContact.vue';
import { holdsKey, loadStanding } from '../../shared/accounts/standing';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { replaceKeys } from './claim';
import PapersCard from './PapersCard.vue';
import SendApplication from './SendApplication.vue';
import { claimSteps } from './steps';

const { packed } = defineProps<{ packed: string }>();
const decides = computed(() => isOffice('INFORMATISATION_AUTHORITY'));
const claim = useLoad(
  async () => {
    const applied = await openLink(packed);
    const { id } = applied.application.organisation;
    const waits = decides.value && (await isDrafted(applied));
    const isDone = holdsKey(await loadStanding(id), applied.keyId);
    return { ...applied, id, isDone, stepsDone: isDone ? 3 : waits ? 2 : 1 };
  },
  { live: true },
);

watchEffect(() => {
  // If this fails, the next block brings another try.
  if (claim.data?.isDone && newKey.value?.signer.id === claim.data.keyId)
    signInWith(newKey.value.signer, claim.data.id).catch(() => undefined);
});
</script>

<template>
  <h1>{{ t('补办密钥', 'Replace lost keys') }}</h1>
  <LoadState :of="claim">
    <div v-if="claim.data" class="split">
      <div class="stack">
        <SignInPrompt v-if="!me && !newKey">{{
          t('办理此申请或继续下一步，请先登录。', 'Sign in to decide this application, or to take the next step.')
        }}</SignInPrompt>
        <NoticeBar v-if="claim.data.isDone" kind="good" :title="t('新密钥已生效', 'The new key is in force')">
          {{
            t(
              '余额、资产和许可不变。原有密钥全部失效，须重新邀请员工；卖方还须重新设置交付。',
              'Money, assets and licences are unchanged. All earlier keys have ended, so employees need new invitations, and a seller sets up its delivery again.',
            )
          }}
          <a v-if="me?.id === claim.data.id" :href="link('settings', 'team')">{{
            t('重建团队', 'Set up your team')
          }}</a>
        </NoticeBar>
        <NoticeBar
          v-else-if="decides"
          kind="warn"
          :title="t('任何人都能提出此申请', 'Anybody can send this application')"
          >{{
            t(
              '新密钥将掌握该机构的全部资金和资产。请通过贵方已掌握的联系方式核实，不要只凭申请中填写的联系方式。',
              'The new key will control all money and assets of the organisation. Reach it through a contact that you already had, not the one in the application.',
            )
          }}</NoticeBar
        >
        <SendApplication v-else :application="claim.data.application" purpose="new_key" />
        <PapersCard v-if="decides && readsPapers()" :key-id="claim.data.keyId" />
        <section class="card stack">
          <h2>{{ t('办理进度', 'Progress') }}</h2>
          <StoryLine :beats="claimSteps(claim.data.stepsDone)" />
          <template v-if="decides && claim.data.stepsDone === 1">
            <ActionButtons v-if="may('decide')" :actions="[replaceKeys(claim.data)]" />
            <PowerNotice power="decide" />
          </template>
        </section>
      </div>
      <div class="stack">
        <section class="card">
          <h2><PartyName :id="claim.data.id" /></h2>
          <p class="code">{{ claim.data.id }}</p>
          <template v-if="!decides && !claim.data.isDone">
            <p>{{ t('主管部门会向贵方索取此核对码：', 'The authority will ask you for this check code:') }}</p>
            <p class="code check-code">{{ checkCode(claim.data.keyId) }}</p>
          </template>
        </section>
        <PortalContact v-if="!decides" />
      </div>
    </div>
  </LoadState>
</template>
