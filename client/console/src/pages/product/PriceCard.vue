<!-- The price, with the button for a buyer, or those of the seller and the exchange. -->
<script setup lang="ts">
import { computed } from 'vue';
import { explain, me, PartyName, t, word } from '../../frame';
import StopList from '../../shared/assets/StopList.vue';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import '../../shared/forms/desk.css';
import { listingActions, proposePrice } from '../../shared/listings/actions';
import type { About } from '../../shared/listings/offers';
import PriceTag from '../../shared/listings/PriceTag.vue';
import { isStopped, type Listing } from '../../shared/records/records';
import BuyButton from './BuyButton.vue';

const { listing } = defineProps<{ listing: Listing; about: About; manages: boolean }>();
const isOpen = computed(() => listing.effective_status === 'LISTED');
</script>

<template>
  <section class="card stack" :aria-label="t('价格', 'Price')">
    <div class="page-head">
      <PriceTag :terms="{ ...listing.terms, calls: listing.calls, about }" large />
      <span class="badge" :class="isOpen ? 'good' : isStopped(listing) ? 'bad' : 'warn'">{{
        isOpen ? t('在售', 'On sale') : word(listing.effective_status)
      }}</span>
    </div>
    <p v-if="listing.blocked_by">{{ explain(listing.blocked_by) }}</p>
    <StopList :stops="listing.stops" />
    <ActionButtons v-if="manages" :actions="listingActions(listing)" />
    <div v-else class="no-print"><BuyButton :listing="listing.id" /></div>
    <dl class="facts">
      <dt>{{ t('卖方', 'Seller') }}</dt>
      <dd><PartyName :id="listing.seller" /></dd>
      <dt>{{ t('交易中心', 'Exchange') }}</dt>
      <dd><PartyName :id="listing.terms.exchange" /></dd>
    </dl>
    <ActionButtons
      v-if="me && !manages && isOpen && listing.terms.price && !listing.calls"
      :actions="[proposePrice(listing)]"
    />
    <ActionDialog />
  </section>
</template>

<style scoped>
.card > .facts {
  margin-top: 16px;
  padding-top: 14px;
  border-top: 1px solid var(--line);
}
</style>
