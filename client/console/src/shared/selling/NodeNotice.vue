<!-- Says that a page which a node serves cannot deliver files, and what can. -->
<script setup lang="ts">
import { NoticeBar, t } from '../../frame';
import PortalLinks from '../downloads/PortalLinks.vue';
</script>

<template>
  <NoticeBar :title="t('此网址无法上传文件', 'Files cannot be uploaded at this address')">
    <p>{{ t('本页由账本节点提供，节点不保存文件。', 'A ledger node serves this page, and nodes keep no files.') }}</p>
    <PortalLinks />
  </NoticeBar>
</template>
