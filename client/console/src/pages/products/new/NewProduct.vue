<!-- The form for one file beside what follows it, or a spreadsheet of many. -->
<script setup lang="ts">
import { defineAsyncComponent } from 'vue';
import { link, LoadState, t, useLoad } from '../../../frame';
import { loadRegistrant } from '../../../shared/registration/registration';
import { canDeliver, hasServices } from '../../../shared/selling/delivery';
import NodeNotice from '../../../shared/selling/NodeNotice.vue';
import { loadOutlets } from './outlets';
import SaleForm from './SaleForm.vue';

const SheetImport = defineAsyncComponent(() => import('../sheet/SheetImport.vue'));
defineProps<{ isSheet: boolean }>();
const seller = useLoad(async () => {
  const [registrant, outlets] = await Promise.all([loadRegistrant(), loadOutlets()]);
  return { registrant, outlets };
});

const stages = () => [
  [
    t('填表并签署', 'Fill in the form, and sign'),
    t('主管部门随即开始审核，通常需要数日。', 'The offices then review it, which usually takes days.'),
  ],
  [
    t('签署上架', 'Sign once more'),
    t('审核通过后，任何有销售权限的同事均可办理。', 'After the review, any colleague who sells can put it on sale.'),
  ],
  [
    t('开始销售', 'It is on sale'),
    t('交易中心核准后，买方即可下单。', 'Buyers can order once the exchange has approved.'),
  ],
];
</script>

<template>
  <LoadState :of="seller">
    <SheetImport v-if="seller.data && isSheet" :registrant="seller.data.registrant" />
    <div v-else-if="seller.data" class="split">
      <div class="stack">
        <NodeNotice v-if="hasServices && !canDeliver" />
        <SaleForm v-bind="seller.data" />
      </div>
      <section class="card">
        <h2>{{ t('出售流程', 'How selling works') }}</h2>
        <ol>
          <li v-for="[title, detail] in stages()" :key="title">
            <strong>{{ title }}</strong>
            <p class="muted">{{ detail }}</p>
          </li>
        </ol>
        <a :href="link('products', 'import')">{{ t('用表格批量登记', 'Register many from a spreadsheet') }}</a>
      </section>
    </div>
  </LoadState>
</template>

<style scoped>
ol {
  margin: 0 0 12px;
  padding-left: 20px;
}
li p {
  margin: 0 0 10px;
}
</style>
