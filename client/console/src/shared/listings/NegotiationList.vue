<!-- The organisation's open negotiations and private offers. -->
<script setup lang="ts">
import { AssetName, dateTime, hasPassed, LoadState, money, PartyName, t, useLoad, visible, word } from '../../frame';
import ActionButtons from '../forms/ActionButtons.vue';
import { negotiationActions } from './actions';
import ItemList from '../lists/ItemList.vue';
import { priceText } from '../orders/actions';
import { loadListings, loadRecords, myId, type Negotiation } from '../records/records';

const { side } = defineProps<{ side?: 'buyer' | 'seller' }>();
const offers = useLoad(async () => {
  const isMine = ({ consumer, provider }: Negotiation) =>
    (side !== 'seller' && consumer === myId()) || (side !== 'buyer' && provider === myId());
  const all = await loadRecords<Negotiation>('negotiation/');
  const records = all.filter(({ record }) => !record.used && isMine(record));
  const listings = records.length ? await loadListings() : [];
  const terms = new Map(listings.map((listing) => [listing.id, listing.terms]));
  const gone = new Set(listings.filter(({ status }) => status === 'DELISTED').map(({ id }) => id));
  return {
    gone,
    loaded: Math.max(listings.length, all.length),
    negotiations: records
      .map(({ record, offer_until_ms }) => ({
        ...record,
        offerUntilMs: offer_until_ms,
        terms: terms.get(record.listing),
      }))
      .sort((a, b) => Number(a.state === 'TERMINATED') - Number(b.state === 'TERMINATED')),
  };
});
/** A private offer lapses with its time, and with its listing. */
const hasEnded = ({ offerUntilMs, listing }: Negotiation & { offerUntilMs?: string }) =>
  Boolean(offerUntilMs) && (hasPassed(offerUntilMs) || offers.data?.gone.has(listing));
</script>

<template>
  <LoadState :of="offers">
    <ItemList
      v-slot="{ item }"
      :items="offers.data?.negotiations ?? []"
      :loaded="offers.data?.loaded"
      :empty="t('暂无进行中的议价。', 'You have no open negotiations.')"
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
        <p class="ui-facts">
          <span>{{ t('买方', 'Buyer') }} <PartyName :id="item.consumer" /></span>
          <span>{{ t('卖方', 'Seller') }} <PartyName :id="item.provider" /></span>
          <span v-if="item.terms">{{ t('挂牌价', 'Listed at') }} {{ priceText(item.terms.price) }}</span>
          <span v-if="item.offerUntilMs">{{ t('有效期至', 'Open until') }} {{ dateTime(item.offerUntilMs) }}</span>
        </p>
        <p v-if="item.reason" translate="no">{{ visible(item.reason) }}</p>
      </div>
      <strong class="ui-price">{{ money(item.price) }}</strong>
      <ActionButtons :actions="hasEnded(item) ? [] : negotiationActions(item, Boolean(item.offerUntilMs))" />
    </ItemList>
  </LoadState>
</template>
