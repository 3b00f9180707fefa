<!-- Who holds a running licence from this seller. Each order's page has its refund. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { date, link, PartyName, planName, t } from '../../frame';
import PagedList from '../../shared/lists/PagedList.vue';
import { usePages } from '../../shared/lists/paging';
import type { PlanOffer } from './product';

const ROWS = 20;
// The node gives the largest 64-bit number as the end of a licence whose term stands still.
const CLOCK_STOPPED = '18446744073709551615';
const { asset, plans } = defineProps<{ asset: string; plans: PlanOffer[] }>();
const customers = usePages(
  `/v1/assets/${asset}/customers`,
  () => ({}),
  (answer: api.CustomerPage) => answer.customers,
  ROWS,
);

function planOf({ listing }: api.Customer): string {
  const plan = plans.find(({ id }) => id === listing);
  if (plan) return planName(plan.about.plan);
  return listing ? t('此前的条件', 'Earlier terms') : t('直接授权', 'Direct grant');
}
</script>

<template>
  <section
    v-if="customers.items.length || customers.cursors.length || customers.load.data?.next || customers.load.error"
    class="card"
    data-test="customers"
  >
    <h2>{{ t('客户', 'Customers') }}</h2>
    <PagedList :of="customers" :empty="t('目前没有生效中的许可。', 'No licence is running.')">
      <div class="scroll" tabindex="0" role="region" :aria-label="t('客户', 'Customers')">
        <table class="table">
          <thead>
            <tr>
              <th>{{ t('客户', 'Customer') }}</th>
              <th>{{ t('套餐', 'Plan') }}</th>
              <th>{{ t('许可至', 'Until') }}</th>
              <th>{{ t('订单', 'Order') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="customer in customers.items" :key="customer.holder">
              <td><PartyName :id="customer.holder" /></td>
              <td translate="no">{{ planOf(customer) }}</td>
              <td v-if="String(customer.until_ms) === CLOCK_STOPPED">{{ t('暂停计时', 'Clock stopped') }}</td>
              <td v-else>{{ date(customer.until_ms) }}</td>
              <td>
                <a v-if="customer.order" :href="link('order', customer.order)">{{
                  t('查看或退款', 'See or refund')
                }}</a>
              </td>
            </tr>
          </tbody>
        </table>
      </div>
    </PagedList>
  </section>
</template>
