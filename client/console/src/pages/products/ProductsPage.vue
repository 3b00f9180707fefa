<!-- What the company sells: its products, their listings and hosted files, and the form for a new one. -->
<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue';
import { hasRules4, hasRules6, link, may, me, PageTabs, PowerNotice, route, SignInPrompt, t } from '../../frame';
import { titles } from '../../frame/header/menu';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import OffersTab from './OffersTab.vue';
import ProductList from './ProductList.vue';

const FilesTab = defineAsyncComponent(() => import('./files/FilesTab.vue'));
const NewProduct = defineAsyncComponent(() => import('./new/NewProduct.vue'));
const ProvidedTab = defineAsyncComponent(() => import('./ProvidedTab.vue'));
const { id } = route;
const provides = id === 'provide' || id === 'provide-table';
const isNew = provides || id === 'new' || id === 'import';
const tabs = computed(() =>
  [
    { id: '', title: t('我的产品', 'My products') },
    { id: 'offers', title: t('挂牌与议价', 'Listings and price talks') },
    ...(hasRules6() ? [{ id: 'provided', title: t('开放与共享', 'Provided data') }] : []),
    ...(hasRules4() ? [{ id: 'files', title: t('代存文件', 'Hosted files') }] : []),
  ].map((tab) => ({ ...tab, href: link('products', tab.id) })),
);
</script>

<template>
  <div v-if="isNew">
    <p class="eyebrow">
      <a :href="link('products')">{{ titles.products }}</a>
    </p>
    <h1 v-if="provides">{{ t('提供数据', 'Provide data') }}</h1>
    <h1 v-else>{{ id === 'new' ? t('出售数据', 'Sell data') : t('批量登记', 'Register from a spreadsheet') }}</h1>
  </div>
  <div v-else class="page-head">
    <h1>{{ titles.products }}</h1>
    <div v-if="may('sell')" class="row">
      <a v-if="hasRules6()" class="button" :href="link('products', 'provide')">{{ t('提供数据', 'Provide data') }}</a>
      <a class="button primary" :href="link('products', 'new')">{{ t('出售数据', 'Sell data') }}</a>
    </div>
  </div>
  <SignInPrompt v-if="!me" />
  <PowerNotice v-else-if="isNew && !may('sell')" power="sell" />
  <NewProduct v-else-if="isNew" :is-sheet="id === 'import' || id === 'provide-table'" :provides="provides" />
  <template v-else>
    <PageTabs :label="t('产品栏目', 'Sections of Products')" :current="id" :tabs="tabs" />
    <OffersTab v-if="id === 'offers'" />
    <ProvidedTab v-else-if="id === 'provided'" />
    <FilesTab v-else-if="id === 'files'" />
    <div v-else><ProductList /></div>
  </template>
  <ActionDialog />
</template>

<style scoped>
h1 {
  margin-top: 0;
}
</style>
