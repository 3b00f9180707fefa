<!-- Says that a page which a node serves cannot deliver files, and what can. -->
<script setup lang="ts">
import { NoticeBar, t } from '../../frame';
import { myId } from '../records/records';
</script>

<template>
  <NoticeBar kind="info">
    {{
      t(
        '本页面由账本节点提供，节点不保存文件。如需交付文件，请在贵方电脑上启动控制台程序，并从那里打开本页。',
        'A ledger node serves this page, and nodes keep no files. To deliver yours, start the console program on your own computer, and open this page there.',
      )
    }}
    <details>
      <summary>{{ t('供管理员参考', 'For your administrator') }}</summary>
      <p class="code">sanquan console</p>
      <p class="code">sanquan serve --as {{ myId() }}</p>
    </details>
  </NoticeBar>
</template>
