<!-- How long an order's licence runs, with the buyer's way to a renewal. -->
<script setup lang="ts">
import { dateTime, explain, hasRules4, link, t } from '../../frame';
import { addedText } from '../../shared/assets/grants';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { openPlans } from '../../shared/listings/renewal';
import type { OrderView } from '../../shared/orders/view';
import { myId } from '../../shared/records/records';

defineProps<{ view: OrderView }>();
</script>

<template>
  <section v-if="view.licence" class="card stack">
    <h2>{{ t('使用许可', 'The licence') }}</h2>
    <p v-if="view.licence.state !== 'OK'">{{ explain(view.licence.state) }}</p>
    <p v-else-if="view.licence.until_ms">{{ t('许可期至', 'Licensed until') }} {{ dateTime(view.licence.until_ms) }}</p>
    <p v-if="!view.licence.until_ms">{{ t('停用期间不计时', 'The time stands still during the stop') }}</p>
    <p v-if="Number(view.licence.added_ms)" class="muted">{{ addedText(view.licence.added_ms) }}</p>
    <p v-if="view.holding?.renewed_by">
      <a :href="link('order', view.holding.renewed_by)">{{ t('查看续订订单', 'See its renewal') }}</a>
    </p>
    <ActionButtons
      v-else-if="hasRules4() && view.order.buyer === myId() && view.licence.state === 'OK'"
      :actions="[{ ...openPlans(view.order.asset, t('前往续订', 'Choose a renewal')), primary: false }]"
    />
  </section>
</template>
