<!-- The brand, the search, the reader's account and the menu. A phone shows one line, and the rest behind a button. -->
<script setup lang="ts">
import { ref, watch } from 'vue';
import { askSignIn, hasRules4, link, me, myKey, PartyName, portal, route, siteName, status, t, visible } from '..';
import { signOut } from '../session';
import LanguageButton from './LanguageButton.vue';
import { entries, markedEntry, menuLink, titles } from './menu';
import SearchBox from './SearchBox.vue';

const open = ref(false);
watch([route, me], () => (open.value = false));
</script>

<template>
  <header class="masthead no-print" :class="{ open }">
    <div class="column top">
      <a class="brand" :href="link('shop')"
        ><img src="/icon.svg" alt="" width="30" height="30" /><span translate="no">{{ siteName() }}</span></a
      >
      <span v-if="status?.profile === 'demo'" class="badge warn">{{ t('演示', 'Demo') }}</span>
      <SearchBox :key="me?.id" class="folds search" />
      <LanguageButton class="language" />
      <slot />
      <div v-if="me" class="row folds account">
        <PartyName :id="me.id" />
        <a v-if="myKey" :href="link('settings', 'team')"
          ><span class="badge" translate="no">{{ visible(myKey.label) }}</span></a
        >
        <a v-else-if="portal && hasRules4()" :href="link('settings', 'team')"
          ><span class="badge warn">{{ t('管理员', 'Administrator') }}</span></a
        >
        <button class="button" @click="signOut">{{ t('退出', 'Sign out') }}</button>
      </div>
      <button v-else class="button" data-test="sign-in" @click="askSignIn">{{ t('登录', 'Sign in') }}</button>
      <button class="quiet toggle" :aria-label="t('菜单', 'Menu')" :aria-expanded="open" @click="open = !open">
        <svg width="20" height="20" aria-hidden="true">
          <path :d="open ? 'M3 3l14 14M17 3L3 17' : 'M1 4h18M1 10h18M1 16h18'" />
        </svg>
      </button>
    </div>
    <nav class="column folds" :aria-label="t('页面', 'Pages')">
      <a
        v-for="{ name, pages } in entries"
        :key="name"
        :href="menuLink(pages[0])"
        :aria-current="name === markedEntry?.name ? 'page' : undefined"
        @click="open = false"
        >{{ titles[name] }}</a
      >
    </nav>
  </header>
</template>

<style scoped>
.top,
nav {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 26px;
}
.top {
  gap: 10px 12px;
}
.brand > span {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.search {
  flex: 0 1 300px;
  margin-left: auto;
}
.account > a {
  font-weight: 600;
  text-decoration: none;
}
.toggle {
  display: none;
}
path {
  stroke: currentcolor;
  stroke-width: 2;
}
nav {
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
  color: #fff;
  font-weight: 700;
}
@media (max-width: 700px) {
  .masthead:not(.open) .folds {
    display: none;
  }
  .top {
    gap: 12px 6px;
  }
  .toggle {
    display: flex;
    align-items: center;
  }
  .brand {
    flex: 1;
    gap: 6px;
    min-width: 0;
    font-size: 15px;
  }
  .search,
  .account {
    order: 1;
    flex-basis: 100%;
  }
  .account > a {
    margin-right: auto;
  }
  nav {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    margin-bottom: 0;
    text-align: center;
  }
}
</style>
