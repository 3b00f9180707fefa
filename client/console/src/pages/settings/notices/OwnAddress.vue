<!-- The address that gets the notices for the reader's key. -->
<script setup lang="ts">
import { computed, onUnmounted, ref } from 'vue';
import { language, LoadState, NoticeBar, t, useAttempt } from '../../../frame';
import { changeNotices, useNotices } from '../../../shared/notices/subscription';

const notices = useNotices();
const { busy, failure, attempt } = useAttempt();
const typed = ref('');
const own = computed(() => notices.data?.subscription);

// A Chinese keyboard easily gives full-width signs.
const address = () => typed.value.normalize('NFKC').replaceAll('。', '.').trim();
const subscribe = () =>
  attempt(() => changeNotices('', { address: address(), language: language.value }).finally(() => notices.reload()));
const leave = () => attempt(() => changeNotices('/leave').then(() => notices.reload()));

// The reader confirms in another window.
const readAgain = () => void notices.reload();
addEventListener('focus', readAgain);
onUnmounted(() => removeEventListener('focus', readAgain));
</script>

<template>
  <section class="card stack">
    <h2>{{ t('我的邮箱', 'My address') }}</h2>
    <LoadState :of="notices">
      <template v-if="own?.confirmed">
        <NoticeBar v-if="notices.data?.reader.registered" kind="good">{{
          t(`提醒将发送至 ${own.address}。`, `Notices go to ${own.address}.`)
        }}</NoticeBar>
        <NoticeBar v-else kind="warn">{{
          t(
            `${own.address} 已确认，但须管理员开通后才会收到提醒。`,
            `${own.address} is confirmed, but gets nothing until an administrator switches e-mail on.`,
          )
        }}</NoticeBar>
        <button class="button" :disabled="busy" @click="leave">{{ t('退订', 'Stop these mails') }}</button>
      </template>
      <form v-else class="stack" @submit.prevent="subscribe">
        <NoticeBar v-if="own">{{
          t(
            `确认邮件已发送至 ${own.address}，请在 24 小时内打开其中的链接。如未收到，请查看垃圾邮件。`,
            `We have written to ${own.address}. Open the link within 24 hours. If nothing arrives, look in your spam folder.`,
          )
        }}</NoticeBar>
        <div>
          <label
            >{{ t('邮箱地址', 'E-mail address')
            }}<input v-model="typed" class="input" inputmode="email" autocomplete="email" maxlength="254" required
          /></label>
        </div>
        <p class="muted">
          {{
            t(
              '邮箱地址只保存在本站，不写入账本。邮件使用中文，内容包含数据名称和金额。',
              'Only this portal keeps the address, and it never reaches the ledger. The mails are in English, and show titles and amounts.',
            )
          }}
        </p>
        <button class="button primary" :disabled="busy">
          {{ busy ? t('正在发送…', 'Sending…') : t('发送确认邮件', 'Send me the link') }}
        </button>
      </form>
    </LoadState>
    <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
  </section>
</template>
