<!-- The form for one file beside what follows it, or a spreadsheet of many. -->
<script setup lang="ts">
import { defineAsyncComponent } from 'vue';
import { link, LoadState, t, useLoad } from '../../../frame';
import { loadRegistrant } from '../../../shared/registration/registration';
import { canDeliver, hasServices } from '../../../shared/selling/delivery';
import NodeNotice from '../../../shared/selling/NodeNotice.vue';
import { loadOutlets } from './outlets';
import ProvisionForm from './ProvisionForm.vue';
import SaleForm from './SaleForm.vue';

const SheetImport = defineAsyncComponent(() => import('../sheet/SheetImport.vue'));
const { provides } = defineProps<{ isSheet: boolean; provides: boolean }>();
const seller = useLoad(async () => {
  const [registrant, outlets] = await Promise.all([loadRegistrant(), loadOutlets()]);
  return { registrant, outlets };
});

const stages = () => [
  [
    t('填表并签署', 'Fill in the form, and sign'),
    t('主管部门随即开始审核，通常需要数日。', 'The offices then review it, which usually takes days.'),
  ],
  ...(provides ? provisionStages() : saleStages()),
];
const provisionStages = () => [
  [
    t('签署提供', 'Sign once more'),
    t('确权发证后，确认按原样提供该文件。', 'After the certificate, you confirm that the file is provided as it is.'),
  ],
  [
    t('开始提供', 'It is provided'),
    t('主管部门批准后，即可下载或申请。', 'People can download it, or apply for it, once the authority has approved.'),
  ],
];
const saleStages = () => [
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
    <SheetImport v-if="seller.data && isSheet" :registrant="seller.data.registrant" :provides="provides" />
    <div v-else-if="seller.data" class="split">
      <div class="stack">
        <NodeNotice v-if="hasServices && !canDeliver" />
        <ProvisionForm v-if="provides" v-bind="seller.data" />
        <SaleForm v-else v-bind="seller.data" />
      </div>
      <section class="card">
        <h2>{{ provides ? t('提供流程', 'How providing works') : t('出售流程', 'How selling works') }}</h2>
        <ol>
          <li v-for="[title, detail] in stages()" :key="title">
            <strong>{{ title }}</strong>
            <p class="muted">{{ detail }}</p>
          </li>
        </ol>
        <a v-if="provides" :href="link('products', 'provide-table')">{{
          t('用表格批量提供', 'Provide many from a spreadsheet')
        }}</a>
        <a v-else :href="link('products', 'import')">{{ t('用表格批量登记', 'Register many from a spreadsheet') }}</a>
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
