<!-- The frame around every page: navigation, search, the ledger's pulse and the two dialogues. -->
<script setup lang="ts">
import { ElConfigProvider } from 'element-plus';
import en from 'element-plus/es/locale/lang/en';
import zh from 'element-plus/es/locale/lang/zh-cn';
import { computed, defineAsyncComponent, ref, watch, watchEffect, type Component } from 'vue';
import { askSignIn, language, link, LoadState, me, partyName, route, t, useLoad } from './frame';
import LedgerPulse from './frame/header/LedgerPulse.vue';
import ReaderSettings from './frame/header/ReaderSettings.vue';
import SearchBox from './frame/header/SearchBox.vue';
import { signingIn, signOut } from './frame/session';
import { openDialogue, pending } from './frame/signing/transact';

// The first page need not wait for the cryptography.
const SignIn = defineAsyncComponent(() => import('./frame/signing/SignIn.vue'));
const SignDialogue = defineAsyncComponent(() => import('./frame/signing/SignDialogue.vue'));
const pages = Object.entries(import.meta.glob<Component>('./pages/*/*Page.vue', { import: 'default' }));
const menu = computed<Record<string, string>>(() => ({
  market: t('市场', 'Market'),
  asset: t('数据资产', 'Assets'),
  desk: t('我的工作台', 'My desk'),
  register: t('登记数据', 'Register data'),
  policy: t('政策', 'Policy'),
  verify: t('验证凭证', 'Verify'),
  network: t('网络', 'Network'),
}));
const page = useLoad(async () => {
  const name = route.page;
  const load = pages.find(([path]) => path.startsWith(`./pages/${name}/`))?.[1];
  if (!load)
    throw new Error(t('没有这个页面，请从上方菜单选择。', 'This page does not exist. Choose one from the menu.'));
  return { name, component: await load() };
});
const main = ref<HTMLElement>();

watchEffect(() => (document.title = `${menu.value[route.page] ?? route.id} · ${t('三权', 'Sanquan')}`));
watch([() => route.page, () => route.id], () => {
  main.value?.focus({ preventScroll: true });
  scrollTo(0, 0);
});
</script>

<template>
  <ElConfigProvider :locale="language === 'zh' ? zh : en">
    <button class="button skip" @click="main?.focus()">{{ t('跳到正文', 'Skip to content') }}</button>
    <header class="masthead no-print">
      <div class="column top">
        <a class="brand" :href="link('market')"
          ><img src="/icon.svg" alt="" width="30" height="30" />{{ t('三权', 'Sanquan') }}</a
        >
        <SearchBox :key="me?.id" />
        <ReaderSettings />
        <div v-if="me" class="row">
          <a :href="link('record', `organisation/${me.id}`)" :title="me.id">{{ partyName(me.id) }}</a>
          <button class="button" @click="openDialogue()">{{ t('签署文件', 'Sign a file') }}</button>
          <button class="button" @click="signOut">{{ t('退出', 'Sign out') }}</button>
        </div>
        <button v-else class="button" data-test="sign-in" @click="askSignIn">{{ t('登录', 'Sign in') }}</button>
      </div>
      <nav class="column" :aria-label="t('页面', 'Pages')">
        <a
          v-for="(title, name) in menu"
          :key="name"
          :href="link(name)"
          :aria-current="name === route.page ? 'page' : undefined"
          >{{ title }}</a
        >
      </nav>
    </header>
    <LedgerPulse />
    <main ref="main" class="column" tabindex="-1">
      <LoadState :of="page">
        <component :is="page.data.component" v-if="page.data?.name === route.page" :key="`${route.id} ${me?.id}`" />
      </LoadState>
    </main>
    <SignIn v-if="signingIn" />
    <SignDialogue v-if="pending" :key="pending.number" :request="pending" />
  </ElConfigProvider>
</template>

<style scoped>
.top {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 10px;
}
.brand {
  margin-right: auto;
}
nav {
  display: flex;
  flex-wrap: wrap;
  gap: 0 28px;
  margin-block: 6px -12px;
}
nav a {
  padding: 8px 0;
  border-bottom: 3px solid transparent;
  text-decoration: none;
}
nav a:hover {
  border-color: #7f97b5;
}
nav a[aria-current] {
  border-color: #f2c063;
  font-weight: 700;
}
.skip {
  position: absolute;
  z-index: 1;
}
.skip:not(:focus) {
  top: -100px;
}
@media (max-width: 700px) {
  nav {
    gap: 0 4px;
    justify-content: space-between;
    font-size: 12px;
  }
  .top {
    gap: 10px 6px;
  }
}
</style>
