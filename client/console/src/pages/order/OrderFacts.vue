<!-- Who trades what under an order, and how the seller is reached. -->
<script setup lang="ts">
import { computed } from 'vue';
import { AssetName, duration, link, PartyName, planName, t, useLoad, visible } from '../../frame';
import type { Contact, OrderView } from '../../shared/orders/view';
import { loadListing } from '../../shared/records/records';

const { view, contact } = defineProps<{ view: OrderView; contact?: Contact }>();
const { id, listing, asset, buyer, seller, exchange, purpose } = view.order;
const offer = useLoad(async () => (listing ? loadListing(listing) : undefined));
// SECURITY: the seller writes this address, and a link with another scheme could run a script.
const site = computed(() => /^https?:\/\/\S+$/.exec(contact?.dataset?.landing_page ?? '')?.[0]);
</script>

<template>
  <section class="card stack">
    <h2>{{ t('订单信息', 'Details') }}</h2>
    <dl class="facts">
      <dt>{{ t('数据', 'Data') }}</dt>
      <dd><AssetName :code="asset" /></dd>
      <template v-if="offer.data">
        <dt>{{ t('使用期', 'Licence') }}</dt>
        <dd>
          {{ duration(offer.data.terms.licence_term_ms) }} ·
          <a :href="link('product', listing, { earlier: 1 })">{{ t('查看条款', 'see the terms') }}</a>
        </dd>
      </template>
      <template v-if="view.plan?.name">
        <dt>{{ t('套餐', 'Plan') }}</dt>
        <dd translate="no">{{ planName(view.plan) }}</dd>
      </template>
      <template v-if="purpose">
        <dt>{{ t('用途', 'Purpose') }}</dt>
        <dd translate="no">{{ visible(purpose) }}</dd>
      </template>
      <dt>{{ t('买方', 'Buyer') }}</dt>
      <dd><PartyName :id="buyer" /></dd>
      <dt>{{ t('卖方', 'Seller') }}</dt>
      <dd><PartyName :id="seller" /></dd>
      <template v-if="contact?.service">
        <dt>{{ t('交付地址', 'Delivers from') }}</dt>
        <dd class="code">{{ contact.service }}</dd>
      </template>
      <template v-if="site">
        <dt>{{ t('卖方网页', 'Seller’s page') }}</dt>
        <dd>
          <a :href="site" target="_blank" rel="noopener noreferrer" translate="no">{{ visible(site) }}</a>
        </dd>
      </template>
      <dt>{{ t('交易中心', 'Exchange') }}</dt>
      <dd><PartyName :id="exchange" /></dd>
    </dl>
    <p v-if="contact && !contact.service && !site" class="muted">
      {{
        t(
          '卖方未公布地址。如需联系，请通过交易中心。',
          'The seller has published no address. To reach it, ask the exchange.',
        )
      }}
    </p>
    <details>
      <summary>{{ t('编号与指纹', 'Numbers and fingerprints') }}</summary>
      <dl class="facts">
        <dt>{{ t('订单号', 'Order') }}</dt>
        <dd>
          <a class="code" :href="link('record', `order/${id}`, { raw: 1 })">{{ id }}</a>
        </dd>
        <dt>{{ t('登记的指纹', 'Registered') }}</dt>
        <dd class="code">{{ view.ordered_content || '–' }}</dd>
        <dt>{{ t('交付的指纹', 'Delivered') }}</dt>
        <dd class="code">{{ view.order.delivered || '–' }}</dd>
      </dl>
    </details>
  </section>
</template>

<style scoped>
details,
p {
  font-size: 14px;
}
details dl {
  margin-top: 8px;
}
</style>
