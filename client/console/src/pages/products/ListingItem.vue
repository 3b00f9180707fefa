<!-- One listing, with the buttons of whoever looks at it. -->
<script setup lang="ts">
import { AssetName, date, duration, explain, link, PartyName, sectorName, t, word } from '../../frame';
import StopList from '../../shared/assets/StopList.vue';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { listingActions } from '../../shared/listings/actions';
import { priceText } from '../../shared/orders/actions';
import { isStopped, type Listing } from '../../shared/records/records';

defineProps<{ listing: Listing }>();
</script>

<template>
  <div>
    <h2>
      <AssetName :code="listing.terms.asset" />
      <span class="badge" :class="{ good: listing.effective_status === 'LISTED', bad: isStopped(listing) }">{{
        word(listing.effective_status)
      }}</span>
      <span v-if="listing.terms.exclusive" class="badge warn">{{ t('独占', 'Exclusive') }}</span>
    </h2>
    <p class="ui-facts">
      <span>{{ t('卖方', 'Seller') }} <PartyName :id="listing.seller" /></span>
      <span>{{ sectorName(listing.sector) }}</span>
      <span>{{ t('使用期', 'Licence for') }} {{ duration(Number(listing.terms.licence_term_ms)) }}</span>
      <span>{{ t('挂牌至', 'On offer until') }} {{ date(listing.terms.valid_until_ms) }}</span>
    </p>
    <p v-if="listing.blocked_by">{{ explain(listing.blocked_by) }}</p>
    <StopList :stops="listing.stops" />
  </div>
  <strong class="ui-price" :class="{ muted: isStopped(listing) }">{{ priceText(listing.terms.price) }}</strong>
  <ActionButtons :actions="listingActions(listing)">
    <a :href="link('product', listing.id, { earlier: listing.status === 'DELISTED' ? 1 : undefined })">{{
      t('详情', 'Details')
    }}</a>
  </ActionButtons>
</template>
