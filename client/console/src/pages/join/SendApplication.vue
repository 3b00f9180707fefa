<!-- How the applicant gets its application to the authority. -->
<script setup lang="ts">
import type { Application } from '@sanquan/client';
import { computed, ref } from 'vue';
import { NoticeBar, t, text } from '../../frame';
import { officeNames } from '../../frame/offices';
import { applicationLink, newKey, saveApplication } from '../../shared/accounts/application';
import { saveNewKey } from './apply';

const { application } = defineProps<{ application: Application }>();
const address = computed(() => new URL(applicationLink(application), location.href).href);
const authority = computed(() => officeNames('INFORMATISATION_AUTHORITY'));
// Such a link opens only where the reader runs a console at the same port.
const isLocal = ['127.0.0.1', 'localhost'].includes(location.hostname);
const isCopied = ref(false);
const mail = computed(() => {
  const name = text(application.organisation.name);
  const subject = t(`${name}的加入申请`, `Application of ${name}`);
  return `mailto:?subject=${encodeURIComponent(subject)}&body=${encodeURIComponent(address.value)}`;
});

async function copy() {
  // A browser may deny the clipboard. The link then stands below, to be copied by hand.
  isCopied.value = await Promise.resolve()
    .then(() => navigator.clipboard.writeText(address.value))
    .then(
      () => true,
      () => false,
    );
}
</script>

<template>
  <NoticeBar
    v-if="newKey?.id === application.organisation.id"
    kind="good"
    :title="t('密钥已生成', 'Your key is ready')"
  >
    <div class="page-head">
      <span>{{
        t(
          '请确认密钥文件已下载，并另行备份。每次登录都要用到它，切勿发给任何人。',
          'Check that the key file was downloaded, and back it up. You sign in with it. Never send it to anybody.',
        )
      }}</span>
      <button class="button" type="button" @click="saveNewKey">{{ t('再次保存密钥', 'Save the key again') }}</button>
    </div>
  </NoticeBar>
  <section class="card stack">
    <h2>{{ t(`将申请发给${authority}`, `Send your application to ${authority}`) }}</h2>
    <p>
      {{
        t(
          '申请不会自动送达，请发送本页链接或申请文件，二者均不含秘密。对方打开后即可办理登记，本页随之自动更新。',
          'This page does not send it for you. Send them the link to this page, or the application file. Neither holds a secret. This page shows when they have registered you.',
        )
      }}
    </p>
    <div class="row">
      <button class="button primary" type="button" @click="copy">{{ t('复制链接', 'Copy the link') }}</button>
      <a class="button" :href="mail">{{ t('用邮件发送', 'Send it by email') }}</a>
      <button class="button" type="button" @click="saveApplication(application)">
        {{ t('保存申请文件', 'Save the application file') }}
      </button>
      <span role="status">{{ isCopied ? t('已复制', 'Copied') : '' }}</span>
    </div>
    <p v-if="isLocal" class="muted">
      {{
        t(
          '此链接指向本机。对方使用其他电脑的，请发送申请文件。',
          'This link points to your own computer. If they work at another one, send the file.',
        )
      }}
    </p>
    <details>
      <summary>{{ t('显示链接', 'Show the link') }}</summary>
      <p class="code">{{ address }}</p>
    </details>
  </section>
</template>
