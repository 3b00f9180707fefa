<!-- An organisation's people. With its id the tab is an invitation, and with a reply it asks an administrator to add the key. -->
<script setup lang="ts">
import { hasRules4, me, NoticeBar, route, SignInPrompt, status, t } from '../../../frame';
import InviteeView from './InviteeView.vue';
import TeamView from './TeamView.vue';

defineProps<{ inviter: string }>();
</script>

<template>
  <div class="stack">
    <NoticeBar v-if="status && !hasRules4()">{{
      t(
        '本网络升级到第 4 版规则后，员工才能拥有各自的密钥。',
        'Employees get keys of their own once this network runs rules version 4.',
      )
    }}</NoticeBar>
    <InviteeView v-else-if="inviter && !route.query.reply && inviter !== me?.id" :id="inviter" />
    <TeamView v-else-if="me" />
    <SignInPrompt v-else-if="route.query.reply">{{
      t('有同事等待加入，请用管理员密钥登录。', 'A colleague asks to be added. Sign in with an administrator’s key.')
    }}</SignInPrompt>
    <SignInPrompt v-else />
  </div>
</template>
