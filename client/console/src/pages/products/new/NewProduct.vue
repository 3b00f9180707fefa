<!-- The form for one file beside what follows it, or a spreadsheet of many. -->
<script setup lang="ts">
import { defineAsyncComponent } from 'vue';
import { hasRules6, link, LoadState, NoticeBar, t, useLoad } from '../../../frame';
import { loadEntrusted } from '../../../shared/provision/entrusting';
import { loadRegistrant } from '../../../shared/registration/registration';
import { canDeliver, hasServices } from '../../../shared/selling/delivery';
import NodeNotice from '../../../shared/selling/NodeNotice.vue';
import type { Purpose } from '../purpose';
import { loadOutlets } from './outlets';
import ProductForm from './ProductForm.vue';
import ProvisionForm from './ProvisionForm.vue';
import SaleForm from './SaleForm.vue';

const SheetImport = defineAsyncComponent(() => import('../sheet/SheetImport.vue'));
const { purpose } = defineProps<{ isSheet: boolean; purpose: Purpose }>();
const provides = purpose === 'provide' || purpose === 'entrust';
const received = useLoad(async () =>
  hasRules6() && !provides ? (await loadEntrusted('recipient')).filter(({ held }) => held) : [],
);
const seller = useLoad(async () => {
  const [registrant, outlets] = await Promise.all([loadRegistrant(), loadOutlets()]);
  return { registrant, outlets };
});

const stages = () => [
  [
    t('填表并签署', 'Fill in the form, and sign'),
    t('主管部门随即开始审核，通常需要数日。', 'The offices then review it, which usually takes days.'),
  ],
  ...{ sell: saleStages, make: saleStages, provide: provisionStages, entrust: entrustingStages }[purpose](),
];
const entrustingStages = () => [
  [
    t('签署授权', 'Sign once more'),
    t(
      '确权发证后签署，平台公司即可取得文件。',
      'After the certificate, you sign, and the platform can fetch the file.',
    ),
  ],
  [
    t('获得分成', 'You get your share'),
    t('产品的每笔收入结算时，贵方的分成自动入账。', 'It is paid whenever a sale of a product is settled.'),
  ],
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
    <SheetImport
      v-if="seller.data && isSheet"
      :registrant="seller.data.registrant"
      :provides="provides"
      :entrusts="purpose === 'entrust'"
    />
    <div v-else-if="seller.data" class="split">
      <div class="stack">
        <NodeNotice v-if="hasServices && !canDeliver" />
        <NoticeBar
          v-if="purpose === 'sell' && received.data?.length"
          kind="warn"
          :title="t('该文件是否由授权运营的数据加工而来？', 'Is the file made from entrusted data?')"
        >
          <a :href="link('products', 'make')">{{
            t('请作为产品出售，提供方才能得到分成', 'Sell it as a product, so that the owners get their share')
          }}</a>
        </NoticeBar>
        <ProvisionForm v-if="provides" v-bind="seller.data" :entrusts="purpose === 'entrust'" />
        <LoadState v-else-if="purpose === 'make'" :of="received"
          ><ProductForm v-if="received.data" v-bind="seller.data" :datasets="received.data"
        /></LoadState>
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
        <a v-if="purpose === 'entrust'" :href="link('products', 'entrust-table')">{{
          t('用表格批量授权', 'Entrust many from a spreadsheet')
        }}</a>
        <a v-else-if="provides" :href="link('products', 'provide-table')">{{
          t('用表格批量提供', 'Provide many from a spreadsheet')
        }}</a>
        <a v-else-if="purpose === 'sell'" :href="link('products', 'import')">{{
          t('用表格批量登记', 'Register many from a spreadsheet')
        }}</a>
        <p v-if="purpose === 'provide'">
          <a :href="link('products', 'entrust')">{{ t('改为授权平台公司运营', 'Entrust it to a platform instead') }}</a>
        </p>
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
