<!-- Who gets what of each sale, and the listing's orders that the reader may see. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import { count, dateTime, hasRules4, link, LoadState, money, PartyName, percent, t, useLoad, word } from '../../frame';
import { isClosed, type Listing, loadList, RECORDS_MAX } from '../../shared/records/records';

const ORDERS_SHOWN = 8;
const { listing } = defineProps<{ listing: Listing }>();
const asset = listing.terms.asset;
const loaded = useLoad(() =>
  loadList('/v1/market/orders', (page: api.OrderPage) => page.orders, {
    asset,
    ...(hasRules4() && { details: 'true' }),
  }),
);
const orders = computed(() =>
  (loaded.data ?? [])
    .filter((order) => order.listing === listing.id)
    .sort((a, b) => Number(b.placed_ms) - Number(a.placed_ms)),
);
const sum = (parts: ({ amount?: string } | undefined)[]) =>
  money(
    parts.reduce((total, part) => total + BigInt(part?.amount || 0), 0n),
    listing.terms.price?.currency,
  );
const held = computed(() => sum(orders.value.map((order) => (isClosed(order) ? order.deposit?.rest : order.price))));
const paid = computed(() => orders.value.flatMap((order) => (order.deposit ?? order).paid));
const paidTo = (share: Listing['terms']['split'][number]) =>
  sum(paid.value.filter(({ part, organisation }) => part === share.part && organisation === share.organisation));
</script>

<template>
  <section class="card stack">
    <h2>{{ listing.calls ? t('许可订单', 'Orders of licences') : t('订单与资金', 'Orders and money') }}</h2>
    <LoadState :of="loaded">
      <div v-if="listing.terms.price || !listing.calls" class="stats">
        <div class="stat">
          <span>{{ t('订单', 'Orders') }}</span> <strong>{{ count(orders.length) }}</strong>
        </div>
        <div class="stat">
          <span>{{ t('托管中', 'Held for open orders') }}</span> <strong>{{ held }}</strong>
        </div>
        <div class="stat">
          <span>{{ t('已结算', 'Paid out') }}</span> <strong>{{ sum(paid) }}</strong>
        </div>
      </div>
      <p v-else-if="!orders.length" class="muted">{{ t('暂无订单。', 'There are no orders yet.') }}</p>
      <p v-if="Number(loaded.data?.length) >= RECORDS_MAX" class="muted">
        {{
          t(
            '订单较多，以上仅为部分合计；完整数据见对账单。',
            'These sums cover only some orders. Your statement has all.',
          )
        }}
      </p>
      <div v-if="listing.terms.split.length" class="scroll" tabindex="0" role="region" :aria-label="t('分成', 'Split')">
        <table class="table">
          <thead>
            <tr>
              <th>{{ t('收款方', 'Who is paid') }}</th>
              <th class="num">{{ t('比例', 'Share') }}</th>
              <th v-if="listing.terms.price" class="num">{{ t('已收', 'So far') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(share, index) in listing.terms.split" :key="index">
              <td>
                <PartyName :id="share.organisation" /> <span class="muted">· {{ word(share.part) }}</span>
              </td>
              <td class="num">{{ percent(share.basis_points) }}</td>
              <td v-if="listing.terms.price" class="num">{{ paidTo(share) }}</td>
            </tr>
          </tbody>
        </table>
      </div>
      <div v-if="orders.length" class="scroll" tabindex="0" role="region" :aria-label="t('最近订单', 'Latest orders')">
        <table class="table">
          <thead>
            <tr>
              <th>{{ t('最近订单', 'Latest orders') }}</th>
              <th>{{ t('买方', 'Buyer') }}</th>
              <th>{{ t('状态', 'State') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="order in orders.slice(0, ORDERS_SHOWN)" :key="order.id">
              <td>
                <a :href="link('order', order.id)">{{ dateTime(order.placed_ms) }}</a>
              </td>
              <td><PartyName :id="order.buyer" /></td>
              <td>
                <span class="badge" :class="{ good: order.status === 'SETTLED' }">{{ word(order.status) }}</span>
              </td>
            </tr>
          </tbody>
        </table>
      </div>
    </LoadState>
  </section>
</template>
