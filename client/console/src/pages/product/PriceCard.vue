<!-- The plans and the price, with the button for a buyer, or those of the seller and the exchange. -->
<script setup lang="ts">
import { computed } from 'vue';
import { dateTime, explain, hasRules4, includedText, may, me, NoticeBar, PartyName, t, word } from '../../frame';
import { vatText } from '../../frame/vat';
import StopList from '../../shared/assets/StopList.vue';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { listingActions, proposePrice } from '../../shared/listings/actions';
import type { About } from '../../shared/listings/offers';
import { planActions } from '../../shared/listings/plan-actions';
import PriceTag from '../../shared/listings/PriceTag.vue';
import { isStopped, type Listing } from '../../shared/records/records';
import BuyButton from './BuyButton.vue';
import PlanChoice from './PlanChoice.vue';
import type { PlanOffer } from './product';

const { listing, about, plans } = defineProps<{
  listing: Listing;
  about: About;
  plans: PlanOffer[];
  manages: boolean;
}>();
const isOpen = computed(() => listing.effective_status === 'LISTED');
const isBeingReplaced = computed(() => plans.some((one) => one.about.plan?.replaces === listing.id));
const vat = computed(() => about.vat && vatText(about.vat, listing.terms.price?.currency) + t('。', '.'));
const actions = computed(() => [
  ...(hasRules4() && listing.seller === me.value?.id ? planActions({ ...listing, about }, plans) : []),
  ...listingActions(listing),
]);
</script>

<template>
  <section class="card stack" :aria-label="t('价格', 'Price')">
    <PlanChoice v-if="plans.some(({ id }) => id !== listing.id)" :plans="plans" :chosen="listing.id" />
    <div class="page-head">
      <PriceTag :terms="{ ...listing.terms, calls: listing.calls, about }" large />
      <span class="badge" :class="isOpen ? 'good' : isStopped(listing) ? 'bad' : 'warn'">{{
        isOpen ? t('在售', 'On sale') : word(listing.effective_status)
      }}</span>
    </div>
    <NoticeBar v-if="about.vat?.included === false" kind="warn">{{ vat }}</NoticeBar>
    <p
      v-else-if="hasRules4() && (listing.terms.price || listing.calls?.price || about.first_fee)"
      class="muted included"
    >
      {{ vat ?? t('卖方未注明价格是否含增值税。', 'The seller has not said whether the price includes VAT.') }}
    </p>
    <p v-if="about.plan?.subscription" class="muted included">{{ includedText(about.plan) + t('。', '.') }}</p>
    <NoticeBar v-if="about.undeliverable" kind="warn" :title="t('暂无法交付', 'It cannot be delivered now')">{{
      t(
        `卖方的交付服务自 ${dateTime(about.undeliverable.since_ms)} 起缺少文件。`,
        `The seller’s service has lacked the file since ${dateTime(about.undeliverable.since_ms)}.`,
      )
    }}</NoticeBar>
    <NoticeBar v-if="manages && isOpen && isBeingReplaced">{{
      t(
        '新条件正在等待交易中心核准，在此之前仍按本条件出售。',
        'Your new terms wait for the exchange. These stay on sale until then.',
      )
    }}</NoticeBar>
    <p v-if="listing.blocked_by">{{ explain(listing.blocked_by) }}</p>
    <StopList :stops="listing.stops" />
    <ActionButtons v-if="manages" :actions="may(listing.seller === me?.id ? 'sell' : 'decide') ? actions : []" />
    <div v-else class="no-print"><BuyButton :listing="listing.id" :plan="about.plan" /></div>
    <dl class="facts">
      <dt>{{ t('卖方', 'Seller') }}</dt>
      <dd><PartyName :id="listing.seller" /></dd>
      <dt>{{ t('交易中心', 'Exchange') }}</dt>
      <dd><PartyName :id="listing.terms.exchange" /></dd>
    </dl>
    <ActionButtons
      v-if="me && may('spend') && !manages && isOpen && listing.terms.price && !listing.calls"
      :actions="[proposePrice(listing)]"
    />
  </section>
</template>

<style scoped>
.included {
  font-size: 14px;
}
.card > .facts {
  margin-top: 16px;
  padding-top: 14px;
  border-top: 1px solid var(--line);
}
</style>
