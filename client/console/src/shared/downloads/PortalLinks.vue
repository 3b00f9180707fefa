<!-- At a node's own address: where the same page can move files. -->
<script setup lang="ts">
import { link, PartyName, route, t, useLoad } from '../../frame';
import { loadHosts } from './reach';

// SECURITY: a host chooses this text, and only a web address may become a link.
const portals = useLoad(async () =>
  (await loadHosts()).filter(({ portal }) => /^https?:\/\/[^\s#@]+$/.test(portal ?? '')),
);
</script>

<template>
  <template v-if="portals.data?.length">
    <p>{{ t('请在以下门户网站打开本页：', 'Open this page at a portal:') }}</p>
    <p v-for="{ organisation, portal } in portals.data" :key="organisation">
      <a class="code" :href="portal + link(route.page, route.id)" rel="noreferrer">{{ portal }}</a>
      · <PartyName :id="organisation" />
    </p>
  </template>
  <p v-else-if="!portals.loading">
    {{ t('请向交易中心索取其门户网站的网址。', 'Ask your exchange for the address of its portal.') }}
  </p>
  <details>
    <summary>{{ t('供管理员参考', 'For your administrator') }}</summary>
    <p>
      {{
        t(
          '也可在自己的电脑上安装本软件，用运营方提供的网络配置目录启动控制台：',
          'You can also install the program on your own computer, and start it with the profile folder from the network’s operator:',
        )
      }}
    </p>
    <p class="code">sanquan console --profile FOLDER</p>
  </details>
</template>
