<!-- The datasets that an owner has entrusted, what they have earned, and one signature for all that wait for it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { link, LoadState, may, t, text, useLoad } from '../../../frame';
import ActionButtons from '../../../shared/forms/ActionButtons.vue';
import ItemList from '../../../shared/lists/ItemList.vue';
import { endEntrusting, entrustAgain } from '../../../shared/provision/entrusting';
import { prepareAll } from '../../../shared/provision/moves';
import type { Provision } from '../../../shared/provision/provision';
import ProductRow from '../ProductRow.vue';
import { incomeText, loadParts } from './income';
import TermsLine from './TermsLine.vue';

const { datasets } = defineProps<{ datasets: Provision[] }>();
const parts = useLoad(loadParts);
const codes = computed(() => datasets.map(({ asset }) => asset));
const actions = computed(() => {
  const pending = datasets.filter(({ entrusting }) => entrusting?.status === 'pending');
  return [
    ...(pending.length ? [prepareAll(t('批量签署授权', 'Sign for all that are ready'), pending)] : []),
    ...(datasets.some(({ renewal }) => renewal?.length) ? [entrustAgain()] : []),
  ];
});
</script>

<template>
  <LoadState v-if="datasets.length" :of="parts">
    <div v-if="parts.data" class="stats" data-test="income">
      <div class="stat">
        <span>{{ t('下列数据累计实得', 'Received from these datasets') }}</span
        ><strong>{{ incomeText(parts.data, codes, 'received') }}</strong>
      </div>
      <div class="stat">
        <span>{{ t('待结算', 'Not yet settled') }}</span
        ><strong>{{ incomeText(parts.data, codes, 'held') }}</strong>
      </div>
    </div>
  </LoadState>
  <ActionButtons v-if="may('sell')" :actions="actions">
    <a class="button" :href="link('products', 'entrust')">{{ t('授权一份数据', 'Entrust a file') }}</a>
    <a class="button" :href="link('products', 'entrust-table')">{{
      t('用表格批量授权', 'Entrust many from a spreadsheet')
    }}</a>
  </ActionButtons>
  <div>
    <ItemList
      v-slot="{ item }"
      :items="datasets"
      :loaded="datasets.length"
      :empty="
        t(
          '目前没有授权运营的数据。授权后，平台公司用数据开发产品，提供方从每笔收入中分成。',
          'No data is entrusted now. A platform company makes products from such data, and its owner gets a share of each sale.',
        )
      "
    >
      <ProductRow :key="item.asset" :code="item.asset" :title="text(item.title)">
        <TermsLine v-if="item.entrusting" :party="item.entrusting.platform" :terms="item.entrusting" />
      </ProductRow>
      <div class="row">
        <strong v-if="parts.data" class="desk-price">{{ incomeText(parts.data, [item.asset], 'received') }}</strong>
        <a :href="link('trace', item.asset)">{{ t('产品与收益明细', 'Products and income') }}</a>
      </div>
    </ItemList>
  </div>
  <ActionButtons v-if="may('sell') && datasets.length" :actions="[endEntrusting(codes)]" />
</template>
