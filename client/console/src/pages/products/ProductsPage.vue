<!-- What the company sells: its products, their listings and hosted files, and the form for a new one. -->
<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue';
import { hasRules4, hasRules6, link, may, me, PageTabs, PowerNotice, route, SignInPrompt, t } from '../../frame';
import { titles } from '../../frame/header/menu';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import OffersTab from './OffersTab.vue';
import ProductList from './ProductList.vue';
import { FORMS } from './purpose';

const EntrustedTab = defineAsyncComponent(() => import('./entrusted/EntrustedTab.vue'));
const FilesTab = defineAsyncComponent(() => import('./files/FilesTab.vue'));
const NewProduct = defineAsyncComponent(() => import('./new/NewProduct.vue'));
const ProvidedTab = defineAsyncComponent(() => import('./ProvidedTab.vue'));
const { id } = route;
const form = FORMS.get(id);
const headings = () => ({
  sell: form?.isSheet ? t('批量登记', 'Register from a spreadsheet') : t('出售数据', 'Sell data'),
  provide: t('提供数据', 'Provide data'),
  entrust: t('授权平台公司运营', 'Entrust data to a platform'),
  make: t('开发产品', 'Make a product'),
});
const tabs = computed(() =>
  [
    { id: '', title: t('我的产品', 'My products') },
    { id: 'offers', title: t('挂牌与议价', 'Listings and price talks') },
    ...(hasRules6() ? [{ id: 'provided', title: t('开放与共享', 'Provided data') }] : []),
    ...(hasRules6() ? [{ id: 'entrusted', title: t('授权运营', 'Entrusted data') }] : []),
    ...(hasRules4() ? [{ id: 'files', title: t('代存文件', 'Hosted files') }] : []),
  ].map((tab) => ({ ...tab, href: link('products', tab.id) })),
);
</script>

<template>
  <div v-if="form">
    <p class="eyebrow">
      <a :href="link('products')">{{ titles.products }}</a>
    </p>
    <h1>{{ headings()[form.purpose] }}</h1>
  </div>
  <div v-else class="page-head">
    <h1>{{ titles.products }}</h1>
    <div v-if="may('sell')" class="row">
      <a v-if="hasRules6()" class="button" :href="link('products', 'provide')">{{ t('提供数据', 'Provide data') }}</a>
      <a class="button primary" :href="link('products', 'new')">{{ t('出售数据', 'Sell data') }}</a>
    </div>
  </div>
  <SignInPrompt v-if="!me" />
  <PowerNotice v-else-if="form && !may('sell')" power="sell" />
  <NewProduct v-else-if="form" v-bind="form" />
  <template v-else>
    <PageTabs :label="t('产品栏目', 'Sections of Products')" :current="id" :tabs="tabs" />
    <OffersTab v-if="id === 'offers'" />
    <ProvidedTab v-else-if="id === 'provided'" />
    <EntrustedTab v-else-if="id === 'entrusted'" />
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
