<!-- Tells a registered applicant whether the exchange has its application. One application serves both offices. -->
<script setup lang="ts">
import { get, link, LoadState, NoticeBar, portal, t, useLoad, visible } from '../../frame';
import { credentials } from '../../frame/session';
import LinkShare from '../../shared/accounts/LinkShare.vue';
import { APPLICATIONS, type Filed } from '../../shared/accounts/papers';
import { unlessMissing } from '../../shared/accounts/standing';
import { myId } from '../../shared/records/records';

const filed = useLoad(async () => {
  const key = portal.value?.operator && credentials.value?.signer.id;
  return (key && (await get<Filed>(`${APPLICATIONS}/${key}`).catch(unlessMissing))) || null;
});
</script>

<template>
  <LoadState :of="filed">
    <p v-if="filed.data?.status === 'waiting'">
      {{
        t(
          '申请已在交易中心的待办中，贵方无须操作。',
          'Your application is in the exchange’s inbox. You need do nothing.',
        )
      }}
    </p>
    <NoticeBar v-else-if="filed.data?.reason" kind="warn" :title="t('申请已驳回', 'This application was declined')">
      <span translate="no">{{ visible(filed.data.reason) }}</span>
    </NoticeBar>
    <template v-else>
      <p>
        {{
          t(
            '如交易中心尚未收到贵方的申请，请发送此链接。',
            'If the exchange does not have your application yet, send it this link.',
          )
        }}
      </p>
      <LinkShare :to="link('join', myId())" :subject="t('入会申请', 'Request for membership')" />
    </template>
  </LoadState>
</template>
