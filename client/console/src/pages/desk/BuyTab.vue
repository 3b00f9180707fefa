<!-- The licences that can be ordered now, and after them those that are stopped. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { link, LoadState, route, sectorName, t, useLoad } from '../../frame';
import ItemList from './ItemList.vue';
import ListingItem from './ListingItem.vue';
import { isStopped, loadListings } from './records';

const listings = useLoad(() => loadListings({ status: 'LISTED' }));
const sector = ref('');
const open = computed(() => (listings.data ?? []).filter((listing) => listing.effective_status === 'LISTED'));
const listed = computed(() => [...open.value, ...(listings.data ?? []).filter(isStopped)]);
const sectors = computed(() => [...new Set(listed.value.map((listing) => listing.sector))].sort());
const shown = computed(() =>
  listed.value.filter((listing) =>
    route.query.asset ? listing.terms.asset === route.query.asset : !sector.value || listing.sector === sector.value,
  ),
);
</script>

<template>
  <LoadState :of="listings">
    <p v-if="route.query.asset">
      <a :href="link('desk', 'buy')">{{ t('查看全部挂牌', 'Show all listings') }}</a>
    </p>
    <div v-else-if="sectors.length > 1" class="desk-filters">
      <select v-model="sector" class="desk-input" :aria-label="t('行业', 'Sector')">
        <option value="">{{ t('全部行业', 'All sectors') }}</option>
        <option v-for="code in sectors" :key="code" :value="code">{{ sectorName(code) }}</option>
      </select>
    </div>
    <ItemList
      v-slot="{ item }"
      :items="shown"
      :loaded="listings.data?.length"
      :empty="t('暂无可下单的挂牌。', 'Nothing is on offer right now.')"
    >
      <ListingItem :listing="item" />
    </ItemList>
  </LoadState>
</template>
