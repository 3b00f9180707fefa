<!-- Notices by e-mail. The links in the mails lead here too, and need no key. -->
<script setup lang="ts">
import { me, NoticeBar, portal, route, SignInPrompt, t } from '../../../frame';
import NoticeKeyCard from '../../../shared/notices/NoticeKeyCard.vue';
import MailLink from './MailLink.vue';
import OwnAddress from './OwnAddress.vue';

defineProps<{ action: string }>();
</script>

<template>
  <div class="notices stack">
    <p class="lead">
      {{
        t(
          '有新的待办事项时发邮件通知您；对逾期视为验收或认可的事项，到期前再提醒一次。',
          'Get a mail when something waits for you, and a reminder before silence counts as acceptance.',
        )
      }}
    </p>
    <NoticeBar v-if="!portal?.email">{{
      t(
        '本站未开通邮件服务。登录后，可点击页面顶部的铃铛查看待办事项。',
        'This site sends no mail. Once you have signed in, the bell at the top shows what waits.',
      )
    }}</NoticeBar>
    <MailLink
      v-else-if="action === 'confirm' || action === 'stop'"
      :key="action + route.query.token"
      :action="action"
      :token="route.query.token ?? ''"
    />
    <template v-else-if="me">
      <OwnAddress />
      <NoticeKeyCard />
    </template>
    <SignInPrompt v-else />
  </div>
</template>

<style scoped>
.notices {
  max-width: 760px;
}
</style>
