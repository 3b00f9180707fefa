<!-- Where an order's price is, or where it went. -->
<script setup lang="ts">
import { computed } from 'vue';
import { money, PartyName, t, word } from '../../frame';
import { priceText } from '../../shared/orders/actions';
import { division, orderedPrice, type OrderView } from '../../shared/orders/view';
import { isClosed } from '../../shared/records/records';

const { view } = defineProps<{ view: OrderView }>();
const parts = computed(() => division(view));
const isOpen = computed(() => !isClosed(view.order));
</script>

<template>
  <section class="card">
    <h2>{{ t('款项', 'The money') }}</h2>
    <div class="row">
      <span class="price">{{ priceText(orderedPrice(view)) }}</span>
      <span v-if="isOpen && view.order.price" class="badge">{{ t('托管中', 'In escrow') }}</span>
    </div>
    <ul>
      <li v-if="parts">
        <span>{{
          isOpen ? t('按裁定应退买方', 'To be refunded, as ruled') : t('已退回买方', 'Refunded to the buyer')
        }}</span>
        <strong class="num">{{ money(parts.back) }}</strong>
      </li>
      <li v-if="parts && isOpen">
        <span>{{ t('按裁定应付', 'To be paid, as ruled') }}</span>
        <strong class="num">{{ money(parts.kept) }}</strong>
      </li>
      <li v-for="(part, index) in view.order.paid" :key="index">
        <span
          ><PartyName :id="part.organisation" /><small class="muted">{{ word(part.part) }}</small></span
        >
        <strong class="num">{{ money(part.amount, view.order.price?.currency) }}</strong>
      </li>
      <li v-if="view.refund">
        <span>{{ t('卖方事后退还', 'Given back later by the seller') }}</span>
        <strong class="num">{{ money(view.refund.refunded) }}</strong>
      </li>
    </ul>
  </section>
</template>

<style scoped>
ul {
  margin: 0;
  padding: 0;
  font-size: 14px;
  list-style: none;
}
li {
  display: flex;
  justify-content: space-between;
  gap: 16px;
  margin-top: 10px;
  padding-top: 10px;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
small {
  display: block;
}
</style>
