<!-- Warns that this browser has not promised to keep its keys. The slot offers the way to a key file. -->
<script setup lang="ts">
import { NoticeBar, t } from '../../../frame';
import { askToKeepKeys, mayLoseKeys } from '../../../frame/signing/kept-keys';

void askToKeepKeys();
</script>

<template>
  <NoticeBar v-if="mayLoseKeys" kind="warn" :title="t('本浏览器可能删除您的密钥', 'This browser may delete your key')">
    <p>
      {{
        t(
          '存储空间不足时，浏览器可能清除网站数据；Safari 在七天未访问后即会清除。届时须请管理员添加新密钥。',
          'It may clear this site’s data when space runs short, and Safari does so after seven days without a visit. An administrator must then add a new key.',
        )
      }}
    </p>
    <slot />
  </NoticeBar>
</template>
