<!-- Who gets what of each sale, and the listing's orders that the reader may see. -->
<script setup lang="ts">
import { computed } from 'vue';
import { count, dateTime, link, LoadState, money, PartyName, percent, t, useLoad, word } from '../../frame';
import { accountOf, total } from '../../shared/records/order-account';
import OrderBadge from '../../shared/orders/OrderBadge.vue';
import { loadOrders } from '../../shared/orders/view';
import { type Listing, RECORDS_MAX } from '../../shared/records/records';

const ORDERS_SHOWN = 8;
const { listing } = defineProps<{ listing: Listing }>();
const asset = listing.terms.asset;
const loaded = useLoad(() => loadOrders(asset));
const orders = computed(() => (loaded.data ?? []).filter(({ order }) => order.listing === listing.id));
// A free licence has no currency, but the fee of its first download does.
const currency = computed(() => (listing.terms.price ?? orders.value.at(0)?.order.price)?.currency);
const sum = (parts: { amount?: string }[]) => money(total(parts), currency.value);
const sumOf = (part: 'held' | 'paid_out' | 'returned') => sum(orders.value.map((view) => accountOf(view)[part]));
const paid = computed(() => orders.value.flatMap(({ order, deposit }) => (deposit ?? order).paid));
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
          <span>{{ t('托管中', 'In escrow') }}</span> <strong>{{ sumOf('held') }}</strong>
        </div>
        <div class="stat">
          <span>{{ t('已支付', 'Paid out') }}</span> <strong>{{ sumOf('paid_out') }}</strong>
        </div>
        <div class="stat">
          <span>{{ t('已退款', 'Refunded') }}</span> <strong>{{ sumOf('returned') }}</strong>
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
              <th v-if="listing.terms.price" class="num">{{ t('已收（未扣退款）', 'Before refunds') }}</th>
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
            <tr v-for="view in orders.slice(0, ORDERS_SHOWN)" :key="view.order.id">
              <td>
                <a :href="link('order', view.order.id)">{{ dateTime(view.order.placed_ms) }}</a>
              </td>
              <td><PartyName :id="view.order.buyer" /></td>
              <td>
                <OrderBadge :view="view" />
              </td>
            </tr>
          </tbody>
        </table>
      </div>
    </LoadState>
  </section>
</template>
