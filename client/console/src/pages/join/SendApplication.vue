<!-- How the applicant gets its application to the authority. -->
<script setup lang="ts">
import type { Application } from '@sanquan/client';
import { computed } from 'vue';
import { NoticeBar, portal, t, text } from '../../frame';
import { officeNames } from '../../frame/offices';
import { applicationLink, newKey, saveApplication, type Purpose } from '../../shared/accounts/application';
import LinkShare from '../../shared/accounts/LinkShare.vue';
import { saveNewKey } from './apply';

const { application } = defineProps<{ application: Application; purpose?: Purpose }>();
const name = computed(() => text(application.organisation.name));
const authority = computed(() => officeNames('INFORMATISATION_AUTHORITY'));
// Such a link opens only where the reader runs a console at the same port.
const isLocal = ['127.0.0.1', 'localhost'].includes(location.hostname);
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
          '请确认密钥文件已下载，并另行备份。它是贵方的管理员密钥，切勿发给任何人。',
          'Check that the key file was downloaded, and back it up. It is your administrator’s key. Never send it to anybody.',
        )
      }}</span>
      <button class="button" type="button" @click="saveNewKey">{{ t('再次保存密钥', 'Save the key again') }}</button>
    </div>
  </NoticeBar>
  <section v-if="portal" class="card">
    <h2>{{ t(`申请已送达${authority}`, `Your application has reached ${authority}`) }}</h2>
    <p>
      {{
        t(
          '对方会与贵方联系人核实。现在可以关闭本页，之后用密钥文件登录即可查看结果。',
          'They will get in touch with you. You can close this page, and sign in with your key file later to see their answer.',
        )
      }}
    </p>
  </section>
  <section v-else class="card stack">
    <h2>{{ t(`将申请发给${authority}`, `Send your application to ${authority}`) }}</h2>
    <p>
      {{
        t(
          '申请不会自动送达，请发送本页链接或申请文件，二者均不含秘密。对方打开后即可办理登记，本页随之自动更新。',
          'This page does not send it for you. Send them the link to this page, or the application file. Neither holds a secret. This page shows when they have registered you.',
        )
      }}
    </p>
    <LinkShare :to="applicationLink(application, purpose)" :subject="t(`${name}的申请`, `Application of ${name}`)">
      <button class="button" type="button" @click="saveApplication(application)">
        {{ t('保存申请文件', 'Save the application file') }}
      </button>
    </LinkShare>
    <p v-if="isLocal" class="muted">
      {{
        t(
          '此链接指向本机。对方使用其他电脑的，请发送申请文件。',
          'This link points to your own computer. If they work at another one, send the file.',
        )
      }}
    </p>
  </section>
</template>
