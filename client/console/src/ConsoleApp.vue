<!-- The frame around every page: the header, the ledger's pulse and the two dialogues. -->
<script setup lang="ts">
import en from 'element-plus/es/locale/lang/en';
import zh from 'element-plus/es/locale/lang/zh-cn';
import { computed, defineAsyncComponent, ref, watch, watchEffect, type Component } from 'vue';
import { language, LoadState, me, myKey, route, siteName, t, useLoad } from './frame';
import { keepFocusInDialogue } from './frame/focus';
import EntryPages from './frame/header/EntryPages.vue';
import LedgerPulse from './frame/header/LedgerPulse.vue';
import { titles } from './frame/header/menu';
import NodeAgreement from './frame/header/NodeAgreement.vue';
import PageHeader from './frame/header/PageHeader.vue';
import RemovalNotice from './frame/header/RemovalNotice.vue';
import { signingIn } from './frame/session';
import { pending } from './frame/signing/transact';
import { ElConfigProvider } from './frame/widgets';

// The first page need not wait for the cryptography.
const SignIn = defineAsyncComponent(() => import('./frame/signing/SignIn.vue'));
const SignDialogue = defineAsyncComponent(() => import('./shared/scan/CheckedSigning.vue'));
const WaitingBell = defineAsyncComponent(() => import('./shared/notices/WaitingBell.vue'));
const pages = Object.entries(import.meta.glob<Component>('./pages/*/*Page.vue', { import: 'default' }));
const page = useLoad(async () => {
  const name = route.page;
  const load = pages.find(([path]) => path.startsWith(`./pages/${name}/`))?.[1];
  if (!load)
    throw new Error(t('没有这个页面，请从上方菜单选择。', 'This page does not exist. Choose one from the menu.'));
  return { name, component: await load() };
});
const reader = computed(() => `${me.value?.id} ${myKey.value?.key_id}`);
const main = ref<HTMLElement>();

addEventListener('keydown', keepFocusInDialogue, { capture: true });
watchEffect(() => (document.title = [titles.value[route.page], siteName()].filter(Boolean).join(' · ')));
watch([() => route.page, () => route.id], () => {
  main.value?.focus({ preventScroll: true });
  scrollTo(0, 0);
});
</script>

<template>
  <ElConfigProvider :locale="language === 'zh' ? zh : en">
    <button class="button skip no-print" @click="main?.focus()">{{ t('跳到正文', 'Skip to content') }}</button>
    <PageHeader><WaitingBell v-if="me" :key="reader" /></PageHeader>
    <EntryPages />
    <NodeAgreement when="troubled" />
    <main ref="main" class="column" tabindex="-1">
      <RemovalNotice />
      <LoadState :of="page">
        <component :is="page.data.component" v-if="page.data?.name === route.page" :key="`${route.id} ${reader}`" />
      </LoadState>
    </main>
    <LedgerPulse class="no-print" />
    <SignIn v-if="signingIn" />
    <SignDialogue v-if="pending" :key="pending.number" :request="pending" />
  </ElConfigProvider>
</template>

<style scoped>
.skip {
  position: absolute;
  z-index: 1;
}
.skip:not(:focus) {
  top: -100px;
}
@media screen {
  main {
    min-height: calc(100vh - 155px);
  }
}
</style>
