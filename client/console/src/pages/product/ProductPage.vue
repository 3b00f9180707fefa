<!-- The one page of a product, from its registration on. Each reader gets the tabs that it has a use for. -->
<script setup lang="ts">
import { computed, defineAsyncComponent, watchEffect } from 'vue';
import {
  link,
  LoadState,
  me,
  NoticeBar,
  PageTabs,
  route,
  sectorName,
  SignInPrompt,
  t,
  text,
  useLoad,
} from '../../frame';
import { showsOwnProduct, titles } from '../../frame/header/menu';
import { isSupervisor } from '../../frame/roles';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import OfferTab from './OfferTab.vue';
import { isListingId, loadSubject } from './subject';

// A buyer need not wait for the other tabs.
const DatasetTab = defineAsyncComponent(() => import('./dataset/DatasetTab.vue'));
const SaleTab = defineAsyncComponent(() => import('./sale/SaleTab.vue'));
const CustomersTab = defineAsyncComponent(() => import('./CustomersTab.vue'));
const RecordTab = defineAsyncComponent(() => import('./record/RecordTab.vue'));
const RightsTab = defineAsyncComponent(() => import('./record/RightsTab.vue'));
const HistoryTab = defineAsyncComponent(() => import('./record/HistoryTab.vue'));

const { id } = route;
const earlier = computed(() => route.query.earlier);
const loaded = useLoad(() => loadSubject(id, Boolean(earlier.value)));
const product = computed(() => loaded.data?.product);
const asset = computed(() => loaded.data?.asset);
const provision = computed(() => loaded.data?.provision);
const isReader = (party?: string) => Boolean(party) && party === me.value?.id;
const sells = computed(() => isReader(product.value?.listing.seller));
const manages = computed(() => sells.value || isReader(product.value?.listing.terms.exchange));
const isOwn = computed(() => sells.value || asset.value?.asset.owners.some((one) => isReader(one.organisation)));
const earns = computed(() => Boolean(isOwn.value) || manages.value);
watchEffect((onCleanup) => {
  showsOwnProduct.value = Boolean(isOwn.value);
  onCleanup(() => (showsOwnProduct.value = false));
});

const tabs = computed(() =>
  [
    { id: 'dataset', title: t('数据介绍', 'Dataset'), isShown: provision.value },
    { id: 'offer', title: t('商品介绍', 'Offer'), isShown: product.value },
    {
      id: 'sale',
      title: provision.value || loaded.data?.isWithdrawn ? t('提供与交付', 'Provision') : t('销售与交付', 'Sale'),
      isShown: isOwn.value || (me.value && !product.value && !provision.value) || route.query.tab === 'sale',
    },
    {
      id: 'customers',
      title: t('收益与追溯', 'Income and trace'),
      isShown: earns.value || isSupervisor.value || route.query.tab === 'customers',
    },
    { id: 'record', title: t('登记信息', 'Record'), isShown: true },
    { id: 'rights', title: t('权利', 'Rights'), isShown: true },
    { id: 'history', title: t('历史', 'History'), isShown: true },
  ]
    .filter(({ isShown }) => isShown)
    .map((tab) => ({ ...tab, href: link('product', id, { tab: tab.id, earlier: earlier.value }) })),
);
const tab = computed(() => {
  if (tabs.value.some((one) => one.id === route.query.tab)) return route.query.tab;
  if (isOwn.value && !isListingId(id)) return 'sale';
  if (provision.value && !isListingId(id)) return 'dataset';
  return product.value ? 'offer' : 'record';
});
</script>

<template>
  <div>
    <p class="eyebrow">
      <a v-if="isOwn" :href="link('products')">{{ titles.products }}</a>
      <template v-else-if="product">
        <a :href="link('shop')">{{ titles.shop }}</a> ›
        <a :href="link('shop', '', { sector: product.listing.sector })">{{ sectorName(product.listing.sector) }}</a>
      </template>
      <a v-else-if="provision" :href="link('shop')">{{ titles.shop }}</a>
      <a v-else-if="asset" :href="link('asset')">{{ titles.asset }}</a>
    </p>
    <h1 translate="no">{{ text(asset?.dataset.dataset?.title ?? provision?.title) || titles.product }}</h1>
  </div>
  <LoadState :of="loaded">
    <template v-if="asset">
      <NoticeBar
        v-if="loaded.data?.isWithdrawn && tab !== 'sale'"
        kind="warn"
        :title="t('该数据已撤回', 'This dataset was withdrawn')"
      >
        {{ t('文件已无法下载，登记信息仍可查看。', 'Its file can no longer be downloaded. Its record remains.') }}
      </NoticeBar>
      <PageTabs :label="t('产品栏目', 'Sections of the product')" :current="tab" :tabs="tabs" />
      <OfferTab v-if="tab === 'offer' && product" :product="product" :manages="manages" />
      <DatasetTab v-else-if="tab === 'dataset' && provision" :provision="provision" />
      <CustomersTab
        v-else-if="tab === 'customers'"
        :key="product?.listing.id"
        :code="asset.code"
        :product="manages ? product : undefined"
        :earns="earns"
        :sells="sells"
      />
      <RecordTab v-else-if="tab === 'record'" :code="asset.code" />
      <RightsTab v-else-if="tab === 'rights'" :shown="asset" />
      <HistoryTab v-else-if="tab === 'history'" :shown="asset" />
      <SaleTab v-else-if="me" :code="asset.code" />
      <SignInPrompt v-else />
    </template>
    <DatasetTab v-else-if="provision" :provision="provision" />
  </LoadState>
  <!-- The trace and the history's list of statements bring their own. -->
  <ActionDialog v-if="tab !== 'history' && tab !== 'customers'" :key="tab" />
</template>

<style scoped>
h1 {
  margin-top: 0;
}
</style>
