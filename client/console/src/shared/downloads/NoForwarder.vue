<!-- Says why a page that a node serves cannot download, and what can. -->
<script setup lang="ts">
import { NoticeBar, t } from '../../frame';
import PortalLinks from './PortalLinks.vue';
</script>

<template>
  <NoticeBar :title="t('此网址无法下载文件', 'Files cannot be downloaded at this address')">
    <p>{{ t('本页由账本节点提供，节点不转发文件。', 'A ledger node serves this page, and nodes carry no files.') }}</p>
    <PortalLinks />
  </NoticeBar>
</template>
