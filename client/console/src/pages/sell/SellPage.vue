<!-- Sell data: the form for one file or, given an asset's code, its way to the market. -->
<script setup lang="ts">
import { hasRules4, link, LoadState, me, route, SignInPrompt, t, useLoad } from '../../frame';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import '../../shared/forms/desk.css';
import { loadRegistrant } from '../../shared/registration/registration';
import { canDeliver, hasServices } from '../../shared/selling/delivery';
import NodeNotice from '../../shared/selling/NodeNotice.vue';
import SaleProgress from '../../shared/selling/SaleProgress.vue';
import { loadOutlets } from './outlets';
import SaleForm from './SaleForm.vue';

const seller = useLoad(async () => {
  if (!me.value || route.id) return undefined;
  const [registrant, outlets] = await Promise.all([loadRegistrant(), loadOutlets()]);
  return { registrant, outlets };
});

const stages = () => [
  [t('贵方登记文件', 'You register the file'), t('填写此表并签署。', 'Fill in this form and sign it.')],
  [
    t('主管部门审核', 'The authorities check it'),
    t(
      '复核级别、保密审查，公示期满后确权。',
      'They grade it, review its secrecy, and certify it after a public notice.',
    ),
  ],
  [
    t('贵方签署挂牌', 'You sign the listing'),
    t(
      '轮到贵方时，页面会按此处所填条件提请签署。',
      'When your turn comes, the page asks you, with the terms given here.',
    ),
  ],
  [t('交易中心核准', 'The exchange approves it'), t('此后买方即可下单并下载。', 'Buyers can then order and download.')],
];
</script>

<template>
  <div>
    <div class="page-head">
      <h1>{{ route.id ? t('挂牌进度', 'Steps to a listing') : t('出售数据', 'Sell data') }}</h1>
      <div v-if="me" class="row">
        <a v-if="canDeliver && hasRules4()" :href="link('hosting')">{{ t('托管文件', 'Hosted files') }}</a>
        <a :href="link('desk', 'data')">{{ t('我的数据', 'My data') }}</a>
      </div>
    </div>
    <SignInPrompt v-if="!me" />
    <SaleProgress v-else-if="route.id" :key="me.id + route.id" :code="route.id" />
    <LoadState v-else :of="seller">
      <div v-if="seller.data" class="split">
        <div class="stack">
          <NodeNotice v-if="hasServices && !canDeliver" />
          <SaleForm v-bind="seller.data" />
        </div>
        <div class="stack">
          <section class="card">
            <h2>{{ t('出售流程', 'How selling works') }}</h2>
            <ol>
              <li v-for="[title, detail] in stages()" :key="title">
                <strong>{{ title }}</strong>
                <p class="muted">{{ detail }}</p>
              </li>
            </ol>
            <a :href="link('register')">{{ t('有多个所有权人或多个数据集？', 'Several owners, or many datasets?') }}</a>
          </section>
        </div>
      </div>
    </LoadState>
    <ActionDialog />
  </div>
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
