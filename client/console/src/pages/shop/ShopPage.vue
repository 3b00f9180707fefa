<!-- The first page: what this market is, and what is on offer. One request fills it. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import {
  assetTitle,
  count,
  get,
  go,
  link,
  me,
  parseMoney,
  route,
  sectorName,
  siteName,
  t,
  type Query,
} from '../../frame';
import { useOffers, type ShopAnswer } from '../../shared/listings/offers';
import { productsOf } from '../../shared/listings/products';
import PagedList from '../../shared/lists/PagedList.vue';
import { usePages } from '../../shared/lists/paging';
import { wayName } from '../../shared/provision/provision';
import DatasetCard from './DatasetCard.vue';
import OfferCard from './OfferCard.vue';
import ShopFilters from './ShopFilters.vue';

const CARDS = 24;
const filter = computed(() => {
  const { q, sector, asset, frequency, min = '', max = '' } = route.query;
  return { q, sector, asset, frequency, min_price: parseMoney(min)?.amount, max_price: parseMoney(max)?.amount };
});
const isByPrice = computed(() => ['cheapest', 'dearest'].includes(route.query.order));
const order = computed(() => {
  if (isByPrice.value) return route.query.order;
  return route.query.q && route.query.order !== 'newest' ? 'relevance' : undefined;
});
const question = () => ({ ...filter.value, order: order.value });
const isFiltered = computed(() => [route.query.way, ...Object.values(filter.value)].some(Boolean));
// An older node knows no `way`, and the first page should not wait to learn the node's version.
const read = (path: string, query: Query) =>
  get<ShopAnswer>(path, query).catch((error: { code?: string }) =>
    error.code === 'BAD_REQUEST' ? get<ShopAnswer>(path, { ...query, way: undefined }) : Promise.reject(error),
  );
function itemsOf({ offers, datasets = [], sequence = [] }: ShopAnswer) {
  const placeOf = (item: { id?: string; asset: string }) => sequence.indexOf(item.id ?? item.asset);
  return [...offers, ...datasets].sort((a, b) => placeOf(a) - placeOf(b));
}
const offers = usePages('/v1/shop', () => ({ ...question(), way: route.query.way || 'all' }), itemsOf, CARDS, read);
const onSale = computed(() => offers.items.filter((item) => 'id' in item));
// In a shop of several pages, a product's other plans may stand on any of them.
const isPaged = computed(() => offers.cursors.length > 0 || Boolean(offers.load.data?.next));
const offersOf = useOffers(() => (isPaged.value ? onSale.value.map(({ asset }) => asset) : []), question);
const products = computed(() => {
  const placeOf = (asset: string) => offers.items.findIndex((item) => item.asset === asset);
  const all = [...productsOf(onSale.value, offersOf, isByPrice.value), ...offers.items.filter((item) => 'way' in item)];
  if (onSale.value.length === offers.items.length) return all;
  return all.sort((a, b) => placeOf([a].flat()[0].asset) - placeOf([b].flat()[0].asset));
});
const answer = computed(() => offers.load.data?.answer);
const ways = computed(() => {
  const { open, application } = answer.value?.ways ?? {};
  if (!open && !application && !route.query.way) return [];
  return [
    { way: undefined, title: t('全部数据', 'All data') },
    ...['open', 'application'].map((way) => ({ way, title: wayName(way) })),
    { way: 'sale', title: t('在售产品', 'For sale') },
  ];
});
const sectors = computed(() => [...new Set([...(answer.value?.sectors ?? []), filter.value.sector])].filter(Boolean));
const found = computed(() => {
  const total = count(isPaged.value ? answer.value?.total : products.value.length);
  return t(`${total} 项${ways.value.length ? '数据' : '在售'}`, `${total} ${total === '1' ? 'offer' : 'offers'}`);
});
const empty = computed(() =>
  isFiltered.value
    ? t('没有符合条件的挂牌，请更换关键词或放宽筛选条件。', 'No offer matches. Try other words or fewer filters.')
    : t('暂无在售的数据。', 'Nothing is on offer yet.'),
);
const words = ref('');
watch(
  () => route.query.q,
  (q = '') => (words.value = q),
  { immediate: true },
);
</script>

<template>
  <section class="card welcome">
    <h1 translate="no">{{ siteName() }}</h1>
    <p class="lead">
      {{
        t(
          '企业和公共机构在此买卖数据使用许可，权属、授权和每笔付款都记入多方共管的账本。',
          'Companies and public bodies license data here, and a shared ledger records every owner, licence and payment.',
        )
      }}
    </p>
    <form
      class="row"
      role="search"
      :aria-label="t('在售数据', 'Offers')"
      @submit.prevent="go('shop', '', { ...route.query, q: words, sector: '', asset: '' })"
    >
      <input
        v-model.trim="words"
        class="input"
        type="search"
        maxlength="60"
        :aria-label="t('搜索在售数据', 'Search the offers')"
        :placeholder="t('名称、关键词或描述', 'Title, keyword or description')"
      />
      <button class="button primary large">{{ t('搜索', 'Search') }}</button>
    </form>
  </section>
  <nav v-if="ways.length" class="chips" :aria-label="t('提供方式', 'Way of provision')">
    <a
      v-for="{ way, title } in ways"
      :key="title"
      :href="link('shop', '', { ...route.query, way })"
      :aria-current="way === route.query.way ? 'true' : undefined"
      >{{ title }}</a
    >
  </nav>
  <nav v-if="sectors.length" class="chips" :aria-label="t('行业', 'Sectors')">
    <a
      v-for="sector in [undefined, ...sectors]"
      :key="sector ?? ''"
      :href="link('shop', '', { ...route.query, sector })"
      :aria-current="sector === filter.sector ? 'true' : undefined"
      >{{ sector ? sectorName(sector) : t('全部行业', 'All sectors') }}</a
    >
  </nav>
  <div class="page-head">
    <div class="row">
      <strong role="status">{{
        offers.load.loading && answer ? t('正在查找…', 'Searching…') : answer && found
      }}</strong>
      <bdi v-if="filter.asset" translate="no">{{ assetTitle(filter.asset) }}</bdi>
      <a v-if="isFiltered" :href="link('shop')">{{ t('查看全部', 'Show all') }}</a>
    </div>
    <ShopFilters
      v-if="isFiltered || answer?.total"
      :frequencies="answer?.frequencies ?? []"
      :order="order ?? 'newest'"
    />
  </div>
  <PagedList :of="offers" :empty="empty">
    <ul class="cards">
      <template v-for="one in products" :key="Array.isArray(one) ? one[0].id : one.asset">
        <OfferCard v-if="Array.isArray(one)" :plans="one" />
        <DatasetCard v-else :dataset="one" />
      </template>
    </ul>
  </PagedList>
  <p v-if="!me" class="muted">
    {{ t('此处仅显示公开挂牌，登录后可查看全部。', 'These are the public offers. Sign in to see all.') }}
    <a :href="link('join')">{{ t('了解如何加入', 'How to take part') }}</a>
  </p>
</template>

<style scoped>
.welcome {
  padding: clamp(18px, 4vw, 40px);
  background: linear-gradient(115deg, #fff 45%, #e3edf9);
}
h1 {
  font-size: clamp(24px, 3vw, 34px);
}
form {
  max-width: 640px;
  margin-top: 18px;
}
.input {
  flex: 1;
  min-width: 0;
  min-height: 44px;
  font-size: 16px;
}
@media (max-width: 700px) {
  .lead {
    font-size: 15px;
  }
  .chips {
    flex-wrap: nowrap;
    padding-block: 4px;
    overflow-x: auto;
    white-space: nowrap;
  }
}
</style>
