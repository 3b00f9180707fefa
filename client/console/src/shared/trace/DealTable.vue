<script setup lang="ts">
// What each deal promised the owner, and where that money is.
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import { AssetName, NoticeBar, PartyName, date, explain, link, money, partyName, t } from '../../frame';
import { hiddenText } from '../figures/sums';
import SomeOf from '../lists/SomeOf.vue';
import { noIncomeText, priceText } from './words';

defineProps<{ trace: api.Trace }>();
const sums = computed(() => ({
  promised: t('约定应得', 'Promised'),
  received: t('实得', 'Received'),
  held: t('托管中', 'Still held'),
  returned: t('已退回', 'Returned'),
}));
</script>

<template>
  <section class="card" data-test="deals">
    <h2>{{ t('交易与收益', 'Deals') }}</h2>
    <NoticeBar v-if="trace.deals_unknown" kind="warn" :title="explain(trace.deals_unknown)" />
    <SomeOf v-else-if="trace.deals.length" v-slot="{ shown }" :items="trace.deals">
      <div class="scroll" tabindex="0">
        <table class="table stacked">
          <thead>
            <tr>
              <th>{{ t('日期', 'Day') }}</th>
              <th>{{ t('资产', 'Asset') }}</th>
              <th>{{ t('客户', 'Customer') }}</th>
              <th class="num">{{ t('成交价', 'Price') }}</th>
              <th v-for="(label, name) in sums" :key="name" class="num">{{ label }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(deal, place) in shown" :key="place">
              <td :data-label="t('日期', 'Day')">
                <a v-if="deal.price && deal.id.startsWith('O-')" :href="link('order', deal.id)">{{
                  date(deal.time_ms)
                }}</a>
                <template v-else>{{ date(deal.time_ms) }}</template>
              </td>
              <td :data-label="t('资产', 'Asset')"><AssetName :code="deal.asset" /></td>
              <td :data-label="t('客户', 'Customer')">
                <PartyName :id="deal.buyer" />{{ deal.buyer ? '' : hiddenText() }}
              </td>
              <td class="num" :data-label="t('成交价', 'Price')">{{ priceText(deal) }}</td>
              <td v-for="(label, name) in sums" :key="name" class="num" :data-label="label">
                {{ deal.income ? money(deal.income[name]) : noIncomeText(trace, deal) }}
              </td>
            </tr>
          </tbody>
          <tfoot>
            <tr v-for="total in trace.totals" :key="total.held.currency">
              <th colspan="4" scope="row">
                {{ t('合计：', 'In all, for ')
                }}<bdi translate="no">{{ trace.payees.map((id) => partyName(id)).join(t('、', ', ')) }}</bdi>
              </th>
              <td v-for="(label, name) in sums" :key="name" class="num" :data-label="label">
                <strong>{{ money(total[name]) }}</strong>
              </td>
            </tr>
          </tfoot>
        </table>
      </div>
    </SomeOf>
    <p v-else-if="!trace.deals_hidden">{{ t('尚无交易。', 'There has been no deal yet.') }}</p>
    <p v-if="trace.totals_hidden" class="muted">
      {{ t('部分收益对贵方不可见，未计入合计。', 'Some income is hidden from you, and is not in the totals.') }}
    </p>
    <p v-if="trace.deals_left_off" class="muted">
      {{ t('合计中含未列出的更早交易。', 'The totals include older deals that are not listed.') }}
    </p>
    <p v-if="trace.deals_hidden" class="muted">
      {{ t('其他各方的交易对贵方不可见。', 'Any deals of others are hidden from you.') }}
    </p>
  </section>
</template>

<style scoped>
@media screen and (min-width: 701px) {
  table {
    min-width: 820px;
  }
}
</style>
