<!-- The seller's price talks, and the listings that the organisation sells or, as an exchange, carries. -->
<script setup lang="ts">
import { computed } from 'vue';
import { LoadState, t, useLoad } from '../../frame';
import NegotiationList from '../../shared/listings/NegotiationList.vue';
import ItemList from '../../shared/lists/ItemList.vue';
import { loadListings, myId } from '../../shared/records/records';
import ListingItem from './ListingItem.vue';

const listings = useLoad(() => loadListings());
const own = computed(() => listings.data?.filter(({ seller, terms }) => [seller, terms.exchange].includes(myId())));
</script>

<template>
  <NegotiationList side="seller" />
  <LoadState :of="listings">
    <h2 class="ui-heading">{{ t('挂牌', 'Listings') }}</h2>
    <ItemList
      v-slot="{ item }"
      :items="own ?? []"
      :loaded="listings.data?.length"
      :empty="t('暂无挂牌。', 'You have no listings.')"
    >
      <ListingItem :listing="item" />
    </ItemList>
  </LoadState>
</template>
