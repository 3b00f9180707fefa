<!-- Tells a reader whose key has ended why they are signed out. -->
<script setup lang="ts">
import { NoticeBar, partyName, t } from '..';
import { removedFrom } from '../session';
</script>

<template>
  <NoticeBar v-if="removedFrom" kind="warn" :title="t('您的密钥已失效', 'Your key no longer works')">
    {{
      t(
        `该密钥已被移出${partyName(removedFrom)}或已到期，您已退出登录。如需继续使用，请管理员重新邀请。若您就是管理员且未申请更换密钥，请立即联系信息化主管部门。`,
        `It was removed from ${partyName(removedFrom)} or has expired, so you are signed out. An administrator can invite you again. If you are the administrator and asked for no new key, tell the informatisation authority at once.`,
      )
    }}
  </NoticeBar>
</template>
