<!-- Says why a page that a node serves cannot download, and what can. -->
<script setup lang="ts">
import { NoticeBar, t } from '../../frame';
</script>

<template>
  <NoticeBar :title="t('此网址无法下载文件', 'Files cannot be downloaded at this address')">
    <p>
      {{
        t(
          '本页由账本节点直接提供，而节点不转发数据文件。请在贵方自己的电脑上打开控制台下载，订单在那里同样可见。',
          'A node of the ledger serves this page, and nodes never carry data files. Download in the console on your own computer, which shows the same orders.',
        )
      }}
    </p>
    <details>
      <summary>{{ t('如何启动', 'How to start it') }}</summary>
      <p class="code">sanquan console</p>
    </details>
  </NoticeBar>
</template>
