<!-- An order's status. -->
<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../frame';
import { holdsDeposit, isDisputed, type Case } from '../../frame/refunds';
import { isClosed } from '../records/records';

const { view } = defineProps<{ view: Case }>();
const status = computed(() => (isDisputed(view) ? 'COMPLAINED' : holdsDeposit(view) ? 'DEPOSIT' : view.order.status));
const names = (): Record<string, string> => ({
  FUNDED: t('待交付', 'Awaiting delivery'),
  DELIVERED: t('已交付', 'Delivered'),
  DELIVERY_ACCEPTED: t('已验收', 'Accepted'),
  COMPLAINED: t('争议中', 'In dispute'),
  DEPOSIT: view.deposit?.subscription ? t('订阅中', 'Subscribed') : t('预付款使用中', 'Deposit running'),
  SETTLED: t('已结算', 'Settled'),
  REFUNDED: t('已退款', 'Refunded'),
});
</script>

<template>
  <span class="badge" :class="{ good: status === 'SETTLED', warn: isDisputed(view) || !isClosed(view.order) }">{{
    names()[status]
  }}</span>
</template>
