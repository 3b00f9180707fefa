<!-- The organisation's open negotiations, and the listings that it sells or hosts. -->
<script setup lang="ts">
import { AssetName, dateTime, hasPassed, LoadState, money, PartyName, t, useLoad, visible, word } from '../../frame';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { negotiationActions } from '../../shared/listings/actions';
import ItemList from '../../shared/lists/ItemList.vue';
import { priceText } from '../../shared/orders/actions';
import { loadListings, loadRecords, myId, type Negotiation } from '../../shared/records/records';
import ListingItem from './ListingItem.vue';

const offers = useLoad(async () => {
  const [listings, records] = await Promise.all([loadListings(), loadRecords<Negotiation>('negotiation/')]);
  const terms = new Map(listings.map((listing) => [listing.id, listing.terms]));
  const gone = new Set(listings.filter(({ status }) => status === 'DELISTED').map(({ id }) => id));
  return {
    gone,
    loaded: Math.max(listings.length, records.length),
    listings: listings.filter((listing) => [listing.seller, listing.terms.exchange].includes(myId())),
    negotiations: records
      .map(({ record, offer_until_ms }) => ({
        ...record,
        offerUntilMs: offer_until_ms,
        terms: terms.get(record.listing),
      }))
      .filter((one) => !one.used && [one.consumer, one.provider].includes(myId()))
      .sort((a, b) => Number(a.state === 'TERMINATED') - Number(b.state === 'TERMINATED')),
  };
});
/** A private offer lapses with its time, and with its listing. */
const hasEnded = ({ offerUntilMs, listing }: Negotiation & { offerUntilMs?: string }) =>
  Boolean(offerUntilMs) && (hasPassed(offerUntilMs) || offers.data?.gone.has(listing));
</script>

<template>
  <LoadState :of="offers">
    <h2 class="desk-heading">{{ t('磋商', 'Negotiations') }}</h2>
    <ItemList
      v-slot="{ item }"
      :items="offers.data?.negotiations ?? []"
      :empty="t('暂无进行中的磋商。', 'You have no open negotiations.')"
    >
      <div>
        <h2>
          <AssetName v-if="item.terms" :code="item.terms.asset" />
          <span v-if="!item.offerUntilMs" class="badge">{{ word(item.state) }}</span>
          <template v-else>
            <span class="badge">{{ t('专属报价', 'Private offer') }}</span>
            <span v-if="item.state === 'TERMINATED'" class="badge warn">{{ t('已撤回', 'Withdrawn') }}</span>
            <span v-else-if="hasEnded(item)" class="badge warn">{{ t('已失效', 'Ended') }}</span>
          </template>
        </h2>
        <p class="desk-facts">
          <span>{{ t('买方', 'Buyer') }} <PartyName :id="item.consumer" /></span>
          <span>{{ t('卖方', 'Seller') }} <PartyName :id="item.provider" /></span>
          <span v-if="item.terms">{{ t('挂牌价', 'Listed at') }} {{ priceText(item.terms.price) }}</span>
          <span v-if="item.offerUntilMs">{{ t('有效期至', 'Open until') }} {{ dateTime(item.offerUntilMs) }}</span>
        </p>
        <p v-if="item.reason" translate="no">{{ visible(item.reason) }}</p>
      </div>
      <strong class="desk-price">{{ money(item.price) }}</strong>
      <ActionButtons :actions="hasEnded(item) ? [] : negotiationActions(item, Boolean(item.offerUntilMs))" />
    </ItemList>
    <h2 class="desk-heading">{{ t('我的挂牌', 'My listings') }}</h2>
    <ItemList
      v-slot="{ item }"
      :items="offers.data?.listings ?? []"
      :loaded="offers.data?.loaded"
      :empty="t('暂无挂牌。可从“我的数据”或“授权”开始。', 'You have no listings. Start from My data or Licences.')"
    >
      <ListingItem :listing="item" />
    </ItemList>
  </LoadState>
</template>
