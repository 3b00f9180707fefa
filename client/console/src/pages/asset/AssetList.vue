<script setup lang="ts">
// A table of assets with their owners and present state.
import type { api } from '@sanquan/client';
import { type Query, link, t, text, word } from '../../frame';
import OwnerList from '../../shared/assets/OwnerList.vue';
import { toneOf } from '../../shared/assets/tone';
import OfferLink from '../../shared/listings/OfferLink.vue';
import { useOffers } from '../../shared/listings/offers';
import PagedList from '../../shared/lists/PagedList.vue';
import { usePages } from '../../shared/lists/paging';

const props = defineProps<{ filter: Query }>();
const assets = usePages(
  '/v1/assets',
  () => props.filter,
  (answer: api.AssetPage) => answer.assets,
  20,
);
const offersOf = useOffers(() => assets.items.map(({ code }) => code));
defineExpose({ load: assets.load });
</script>

<template>
  <PagedList :of="assets" :empty="t('没有符合条件的资产。', 'No assets match.')">
    <div class="scroll">
      <table class="table">
        <thead>
          <tr>
            <th>{{ t('资产', 'Asset') }}</th>
            <th>{{ t('所有权人', 'Owners') }}</th>
            <th>{{ t('状态', 'State') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="{ code, title, asset, effective_status, gone } in assets.items" :key="code">
            <td>
              <a :href="link('product', code, { tab: 'record' })" :title="code" translate="no">{{
                text(title) || code
              }}</a>
              <OfferLink :offers="offersOf(code)">{{ t('在售：', 'For sale:') }}</OfferLink>
            </td>
            <td><OwnerList :owners="asset.owners" /></td>
            <td>
              <span class="badge" :class="toneOf(effective_status)">{{ word(effective_status) }}</span>
              <span v-if="gone" class="badge warn">{{ t('来源已移除', 'Gone') }}</span>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </PagedList>
</template>
