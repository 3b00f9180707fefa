<!-- One organisation's way in. The applicant, the authority, the exchange and the bank each find their own button. -->
<script setup lang="ts">
import { computed, watchEffect } from 'vue';
import {
  hasRules4,
  link,
  LoadState,
  me,
  myKey,
  NoticeBar,
  regionName,
  SignInPrompt,
  StoryLine,
  t,
  text,
  useLoad,
  word,
} from '../../frame';
import { isOffice } from '../../frame/offices';
import { refreshRoles, signInWith } from '../../frame/signing/keys';
import { newKey, openLink, saveApplication } from '../../shared/accounts/application';
import { creditForm, loadBalances } from '../../shared/accounts/banking';
import { readsPapers } from '../../shared/accounts/papers';
import PortalContact from '../../shared/accounts/PortalContact.vue';
import RequestItem from '../../shared/accounts/RequestItem.vue';
import { isOpen, loadRequests } from '../../shared/accounts/requests';
import { admitting, differsFromRegister, loadStanding, registering } from '../../shared/accounts/standing';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { just, primary, type Action } from '../../shared/forms/form';
import { confirm } from '../../shared/governance/decisions';
import AdmissionNote from './AdmissionNote.vue';
import PapersCard from './PapersCard.vue';
import SendApplication from './SendApplication.vue';
import { joiningSteps, type Step } from './steps';

const { id, packed } = defineProps<{ id: string; packed?: string }>();
const isMine = computed(() => me.value?.id === id);

const applied = useLoad(async () => {
  const found = packed ? await openLink(packed) : null;
  return found?.application.organisation.id === id ? found : null;
});
const progress = useLoad(
  async () => {
    const standing = await loadStanding(id);
    if (!standing.entry) return { standing };
    const balances = isMine.value || isOffice('SETTLEMENT_BANK') ? await loadBalances(id) : {};
    const request = (await loadRequests(id)).find(({ statement }) => statement.terms.form === 'membership-request');
    return { standing, request, hasMoney: Object.values(balances).some(Number) };
  },
  { live: true },
);
const standing = computed(() => progress.data?.standing);
const about = computed(() => applied.data?.application.organisation ?? standing.value?.entry?.organisation);
const differs = computed(() => standing.value && applied.data && differsFromRegister(standing.value, applied.data));
const request = computed(() => (standing.value?.membership ? undefined : progress.data?.request));
const decides = computed(() => isOffice('INFORMATISATION_AUTHORITY') || isOffice('EXCHANGE'));

watchEffect(() => {
  if (!standing.value?.entry || differs.value) return;
  // If either fails, the next block brings another try.
  if (newKey.value?.id === id && applied.data) signInWith(newKey.value.signer, id).catch(() => undefined);
  else if (isMine.value) void refreshRoles();
});

function actionsAt({ name, state }: Step): Action[] {
  const [now, application] = [standing.value, applied.data ?? undefined];
  if (!now || (state === 'done' && name !== 'deposit')) return [];
  if (name === 'register' && isOffice('INFORMATISATION_AUTHORITY'))
    return [application ? primary(t('予以登记', 'Register'), () => just(registering(now, application))) : confirm(id)];
  if (name === 'admit' && request.value && isOpen(request.value)) return [];
  if (name === 'admit' && isOffice('EXCHANGE'))
    return [primary(t('吸收为会员', 'Admit'), () => ({ operations: () => admitting(now, application) }))];
  if (name === 'deposit' && now.entry && isOffice('SETTLEMENT_BANK'))
    return [primary(t('记入入金', 'Credit a deposit'), () => creditForm({ holder: id }))];
  return [];
}
</script>

<template>
  <div>
    <p class="eyebrow">{{ t('登记与入会', 'Registration and membership') }}</p>
    <h1 v-if="about" translate="no">{{ text(about.name) }}</h1>
    <h1 v-else>{{ t('加入申请', 'Application') }}</h1>
  </div>
  <LoadState :of="applied">
    <LoadState :of="progress">
      <template v-if="differs">
        <NoticeBar kind="bad" :title="t('申请与登记信息不符', 'This application differs from the register')">
          {{
            t(
              '该编号已由其他密钥或信息登记，不能再次登记。',
              'An organisation with this id has other keys or details, so it cannot be registered again.',
            )
          }}
          <a
            :href="
              link('join', id, { purpose: 'new_key', application: isOffice('INFORMATISATION_AUTHORITY') ? packed : '' })
            "
            >{{ t('补办密钥', 'Replace lost keys') }}</a
          >
        </NoticeBar>
        <PapersCard v-if="applied.data && readsPapers()" :key-id="applied.data.keyId" />
      </template>
      <p v-else-if="!about" class="card empty">
        {{ t('该机构尚未登记。', 'This organisation is not registered yet.') }}
        <a :href="link('join')">{{ t('申请加入', 'Apply to join') }}</a>
      </p>
      <div v-else class="split">
        <div class="stack">
          <SignInPrompt v-if="!me && !newKey">{{
            t('办理此申请或继续下一步，请先登录。', 'Sign in to decide this application, or to take the next step.')
          }}</SignInPrompt>
          <SendApplication
            v-if="applied.data && !standing?.entry && !decides"
            :application="applied.data.application"
          />
          <PapersCard v-if="applied.data && readsPapers()" :key-id="applied.data.keyId" />
          <NoticeBar v-if="isMine && !myKey && hasRules4()" :title="t('请收好密钥文件', 'Put your key file away')">
            <div class="page-head">
              <span>{{
                t(
                  '日常业务请使用有限额的密钥，它还能保持登录。',
                  'For daily work, use a key with a limit. It also keeps you signed in.',
                )
              }}</span>
              <a class="button" :href="link('settings', 'team')">{{ t('生成日常密钥', 'Make an everyday key') }}</a>
            </div>
          </NoticeBar>
          <section class="card">
            <h2>{{ t('办理进度', 'Progress') }}</h2>
            <StoryLine v-slot="{ beat }" :beats="joiningSteps(standing, progress.data?.hasMoney)">
              <RequestItem v-if="beat.name === 'admit' && request" class="request" :request="request" />
              <AdmissionNote v-else-if="beat.name === 'admit' && beat.state === 'now' && isMine" />
              <ActionButtons :actions="actionsAt(beat)">
                <template v-if="beat.name === 'deposit' && isMine && standing?.membership">
                  <a class="button" :class="{ primary: beat.state === 'now' }" :href="link('finance')">{{
                    t('去入金', 'Deposit money')
                  }}</a>
                  <a class="button" :href="link('shop')">{{ t('选购数据', 'Find data') }}</a>
                  <a class="button" :href="link('products', 'new')">{{ t('出售数据', 'Sell data') }}</a>
                </template>
              </ActionButtons>
            </StoryLine>
          </section>
          <PortalContact v-if="!decides" />
        </div>
        <section class="card stack" :class="{ first: decides }">
          <h2>{{ t('机构信息', 'Organisation') }}</h2>
          <dl class="facts">
            <template v-for="language in ['zh', 'en'] as const" :key="language">
              <template v-if="about.name?.[language]">
                <dt>{{ language === 'zh' ? t('中文名称', 'Chinese name') : t('英文名称', 'English name') }}</dt>
                <dd translate="no">{{ text({ en: about.name[language] }) }}</dd>
              </template>
            </template>
            <dt>{{ t('机构类型', 'Kind') }}</dt>
            <dd>{{ word(about.kind) }}</dd>
            <dt>{{ t('所在地区', 'Region') }}</dt>
            <dd>{{ regionName(about.region) }}</dd>
            <dt>{{ id.startsWith('X-') ? t('机构编号', 'Id') : t('信用代码', 'Credit code') }}</dt>
            <dd class="code">{{ id }}</dd>
            <template v-if="applied.data">
              <dt>{{ t('密钥编号', 'Key id') }}</dt>
              <dd class="code">{{ applied.data.keyId.replace(/.{4}\B/g, '$& ') }}</dd>
            </template>
          </dl>
          <NoticeBar
            v-if="applied.data && (!standing?.entry || standing.isUnconfirmed)"
            :kind="decides ? 'warn' : 'info'"
            >{{
              decides
                ? t(
                    '申请只能证明发送方持有此密钥。请通过可信渠道向该机构核对密钥编号。',
                    'An application proves only that its sender holds this key. Ask the organisation for the key id through a channel that you trust.',
                  )
                : t('主管部门会与贵方核对密钥编号。', 'The authority will ask you for this key id.')
            }}</NoticeBar
          >
          <button v-if="applied.data && decides" class="button" @click="saveApplication(applied.data.application)">
            {{ t('保存申请文件备查', 'Save the application for your records') }}
          </button>
        </section>
      </div>
    </LoadState>
  </LoadState>
</template>

<style scoped>
.request {
  margin-block: 10px;
  padding: 12px;
  border: 1px solid var(--line);
  border-radius: 8px;
}
/* An office must read who applies before it reaches its button. */
@media (max-width: 900px) {
  .first {
    order: -1;
  }
}
</style>
