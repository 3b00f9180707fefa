<!-- One order, with the buttons of whoever looks at it. -->
<script setup lang="ts">
import { AssetName, dateTime, link, money, PartyName, t, useLoad, word } from '../../frame';
import { orderActions, priceText } from './actions/orders';
import ActionButtons from './forms/ActionButtons.vue';
import HoldNotice from './HoldNotice.vue';
import { isClosed, loadPaymentTerms, type Order } from './records';

const { order } = defineProps<{ order: Order }>();
const terms = useLoad(async () =>
  isClosed(order) || order.status === 'FUNDED' ? undefined : await loadPaymentTerms(order.id),
);

function situation(): string {
  const delivery = dateTime(order.delivery_deadline_ms);
  const acceptance = dateTime(terms.data?.complaint_deadline_ms ?? order.acceptance_deadline_ms);
  const sentences: Record<string, string> = {
    FUNDED: t(
      `卖方须在 ${delivery} 前交付，逾期买方可收回款项。`,
      `The seller must deliver by ${delivery}, or the buyer can take the money back.`,
    ),
    DELIVERED: t(
      `买方须在 ${acceptance} 前验收或投诉，逾期视为验收。`,
      `The buyer must accept or complain by ${acceptance}. Silence counts as acceptance.`,
    ),
    DELIVERY_ACCEPTED: t(
      '结算后卖方收款，买方取得使用权。',
      'Settling pays the seller and gives the buyer its licence.',
    ),
    COMPLAINED: t('投诉处理期间，款项继续托管。', 'The money stays in escrow while the complaint is decided.'),
    SETTLED: t(`已于 ${dateTime(order.settled_ms)} 结算。`, `The order was settled on ${dateTime(order.settled_ms)}.`),
    REFUNDED: t('款项已退回买方。', 'The money went back to the buyer.'),
  };
  return sentences[order.status];
}
</script>

<template>
  <div>
    <h2>
      <AssetName :code="order.asset" />
      <span class="badge" :class="{ good: order.status === 'SETTLED', warn: !isClosed(order) }">{{
        word(order.status)
      }}</span>
    </h2>
    <p class="desk-facts">
      <span>{{ t('买方', 'Buyer') }} <PartyName :id="order.buyer" /></span>
      <span>{{ t('卖方', 'Seller') }} <PartyName :id="order.seller" /></span>
      <a class="mono" :href="link('record', `order/${order.id}`)">{{ order.id }}</a>
    </p>
    <p>{{ situation() }}</p>
    <HoldNotice :hold="terms.data?.hold" class="hold" />
    <p v-if="order.paid.length" class="desk-facts">
      <span v-for="(part, index) in order.paid" :key="index">
        <PartyName :id="part.organisation" /> {{ t('收款', 'received') }}
        {{ money(part.amount, order.price?.currency) }}
      </span>
    </p>
  </div>
  <strong class="desk-price">{{ priceText(order.price) }}</strong>
  <ActionButtons :actions="orderActions(order, terms.data)" />
</template>

<style scoped>
.hold {
  margin-top: 10px;
}
</style>
