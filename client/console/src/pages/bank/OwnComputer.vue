<!-- Shows work that needs the bank's private files, or says where to do it. -->
<script setup lang="ts">
import { may, NoticeBar, portal, PowerNotice, t } from '../../frame';
import CommandHint from '../../frame/components/CommandHint.vue';
import { isOwnComputer } from './jobs';
</script>

<template>
  <PowerNotice v-if="!may('decide')" power="decide" />
  <slot v-else-if="isOwnComputer" />
  <NoticeBar v-else>
    {{
      t(
        '银行流水和付款文件只保存在贵行，不会发给门户或节点。请在保存这些文件的电脑上启动控制台，并在那里办理。',
        'Statements and payout files stay with the bank, and never reach a portal or a node. Start the console on the computer that keeps them, and do this there.',
      )
    }}
    <CommandHint :words="portal ? ['console', '--papers', portal.url] : ['console']">
      <p>
        {{
          t(
            '请在贵行的配置目录中运行，再打开它显示的地址。',
            'Run it in the folder of your profile, and open the address that it prints.',
          )
        }}
      </p>
    </CommandHint>
  </NoticeBar>
</template>
