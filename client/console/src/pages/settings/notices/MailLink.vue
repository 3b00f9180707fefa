<!-- Confirms or ends a subscription. It waits for a click, because mail scanners open every link. -->
<script setup lang="ts">
import { ref } from 'vue';
import { link, NoticeBar, t, useAttempt } from '../../../frame';
import { changeNotices } from '../../../shared/notices/subscription';

const { action, token } = defineProps<{ action: 'confirm' | 'stop'; token: string }>();
const { busy, failure, attempt } = useAttempt();
const done = ref(false);
const send = () => attempt(() => changeNotices(`/${action}`, { token }).then(() => (done.value = true)));
</script>

<template>
  <section class="card stack">
    <NoticeBar v-if="done" kind="good">{{
      action === 'confirm'
        ? t('邮箱已确认。', 'Your address is confirmed.')
        : t('已退订，本站已删除您的邮箱地址。', 'The subscription has ended, and we have deleted your address.')
    }}</NoticeBar>
    <button v-else class="button primary large" :disabled="busy" @click="send">
      {{ action === 'confirm' ? t('确认接收提醒', 'Confirm my address') : t('退订', 'Stop these mails') }}
    </button>
    <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
    <p v-if="done || failure">
      <a :href="link('settings', 'notices')">{{ t('查看我的提醒设置', 'See my settings') }}</a>
    </p>
  </section>
</template>
