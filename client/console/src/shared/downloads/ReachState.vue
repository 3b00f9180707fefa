<!-- Says whether buyers can get a file. Only an address that leaves its own computer earns the green tick. -->
<script setup lang="ts">
import { NoticeBar, PartyName, t } from '../../frame';
import type { Reach } from './reach';

const { reach, isProvided } = defineProps<{ reach: Reach; isProvided?: boolean }>();
const TONES: Partial<Record<Reach['state'], 'good' | 'info'>> = { ready: 'good', nearby: 'info', unknown: 'info' };

const headline = () =>
  ({
    none: t('买方目前无法下载', 'Buyers cannot download yet'),
    unknown: t('交付服务已公布，此网址无法检测', 'A delivery service is published, and cannot be tried from here'),
    down: t('交付服务无法连接', 'The delivery service cannot be reached'),
    'no-file': t('交付服务没有该文件', 'The delivery service lacks this file'),
    local: t('其他电脑上的买方无法下载', 'Buyers on other computers cannot download'),
    nearby: t('买方只能通过本网址下载', 'Buyers can download only through this site'),
    ready: t('文件已可交付', 'The file is ready for buyers'),
    ...(isProvided && {
      none: t('目前无法下载', 'Nobody can download yet'),
      local: t('其他电脑无法下载', 'Other computers cannot download'),
      nearby: t('文件已就绪，只能通过本网址下载', 'The file is ready, but only through this site'),
      ready: t('文件已可交付', 'The file is ready'),
    }),
  })[reach.state];
</script>

<template>
  <NoticeBar :kind="TONES[reach.state] ?? 'warn'" :title="headline()" data-test="reach">
    <div v-if="reach.state === 'local' || reach.state === 'nearby'">
      {{
        t(
          '公布的交付地址只在运行该服务的电脑上有效。',
          'The published address works only on the computer that runs the service.',
        )
      }}
    </div>
    <div v-if="reach.host">{{ t('代存方：', 'Host: ') }}<PartyName :id="reach.host" /></div>
    <div v-else-if="reach.address" class="code">{{ reach.address }}</div>
  </NoticeBar>
</template>
