<!-- The data that the company owns, or has listed for others. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed, ref } from 'vue';
import { assetTitle, link, LoadState, t, text, useLoad } from '../../frame';
import IncomeSummary from '../../shared/figures/IncomeSummary.vue';
import { figureText, incomeFrom, loadSums, paidRows } from '../../shared/figures/sums';
import ItemList from '../../shared/lists/ItemList.vue';
import { loadList, loadListings, myId } from '../../shared/records/records';
import ProductRow from './ProductRow.vue';

const UNFILTERED_MAX = 5;

const products = useLoad(async () => {
  const [assets, listings] = await Promise.all([
    loadList('/v1/assets', (page: api.AssetPage) => page.assets, { owner: myId() }),
    loadListings(),
  ]);
  const own = listings.filter(({ seller }) => seller === myId());
  const titles = new Map(assets.map(({ code, title }) => [code, title]));
  const byId = new Map(listings.map((listing) => [listing.id, listing]));
  return {
    titles,
    byId,
    codes: [...new Set([...[...titles.keys()].reverse(), ...own.map(({ terms }) => terms.asset)])],
  };
});
const sums = useLoad(() => loadSums({ party: myId() }));
const filter = ref('');
const titleOf = (code: string) => text(products.data?.titles.get(code)) || assetTitle(code);
const shown = computed(() =>
  (products.data?.codes ?? []).filter(
    (code) => !filter.value || `${code} ${titleOf(code)}`.toLowerCase().includes(filter.value.toLowerCase()),
  ),
);
</script>

<template>
  <LoadState :of="sums">
    <IncomeSummary
      v-if="sums.data && (products.data?.codes.length || paidRows(sums.data, 'totals').length)"
      :sums="sums.data"
    />
  </LoadState>
  <LoadState :of="products">
    <label v-if="(products.data?.codes.length ?? 0) > UNFILTERED_MAX" class="ui-filters">
      {{ t('名称或编码', 'Title or code') }} <input v-model.trim="filter" class="ui-input" />
    </label>
    <ItemList
      v-slot="{ item }"
      :items="shown"
      :loaded="products.data?.codes.length"
      :empty="
        filter
          ? t('没有符合条件的产品。', 'No product matches.')
          : t('贵方还没有产品，请从“出售数据”开始。', 'You have no products yet. Begin with Sell data.')
      "
    >
      <ProductRow :key="item" :code="item" :title="titleOf(item)" :listings="products.data?.byId">
        <p v-if="incomeFrom(sums.data, item).length">
          <a :href="link('product', item, { tab: 'customers' })"
            >{{ t('累计收入', 'Income') }} {{ figureText(incomeFrom(sums.data, item), 'received') }}</a
          >
        </p>
      </ProductRow>
    </ItemList>
  </LoadState>
</template>
