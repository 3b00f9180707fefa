<!-- An order's status. -->
<script setup lang="ts">
import { t } from '../../frame';
import { isClosed, type Order } from '../records/records';

defineProps<{ order: Order }>();
const names = (): Record<string, string> => ({
  FUNDED: t('待交付', 'Awaiting delivery'),
  DELIVERED: t('已交付', 'Delivered'),
  DELIVERY_ACCEPTED: t('已验收', 'Accepted'),
  COMPLAINED: t('争议中', 'In dispute'),
  SETTLED: t('已结算', 'Settled'),
  REFUNDED: t('已退款', 'Refunded'),
});
</script>

<template>
  <span class="badge" :class="{ good: order.status === 'SETTLED', warn: !isClosed(order) }">{{
    names()[order.status]
  }}</span>
</template>
