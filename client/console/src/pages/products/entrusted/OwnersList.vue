<!-- The datasets that an owner has entrusted, what they have earned, and one signature for all that wait for it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { link, LoadState, may, t, text, useLoad } from '../../../frame';
import { figureText, incomeFrom, loadSums, paidRows } from '../../../shared/figures/sums';
import ActionButtons from '../../../shared/forms/ActionButtons.vue';
import ItemList from '../../../shared/lists/ItemList.vue';
import { endEntrusting, entrustAgain } from '../../../shared/provision/entrusting';
import { prepareAll } from '../../../shared/provision/moves';
import type { Provision } from '../../../shared/provision/provision';
import { myId } from '../../../shared/records/records';
import ProductRow from '../ProductRow.vue';
import TermsLine from './TermsLine.vue';

const { datasets } = defineProps<{ datasets: Provision[] }>();
const sums = useLoad(() => loadSums({ party: myId() }));
const shares = computed(() => paidRows(sums.data, 'shares'));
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
  <LoadState :of="sums">
    <div v-if="datasets.length || shares.length" data-test="income">
      <div class="stats">
        <div class="stat">
          <span>{{ t('累计分成', 'Your shares so far') }}</span> <strong>{{ figureText(shares, 'received') }}</strong>
        </div>
        <div class="stat">
          <span>{{ t('待结算', 'Not yet settled') }}</span> <strong>{{ figureText(shares, 'expected') }}</strong>
        </div>
        <div v-if="shares.some((row) => Number(row.disputed))" class="stat">
          <span>{{ t('争议中', 'In dispute') }}</span> <strong>{{ figureText(shares, 'disputed') }}</strong>
        </div>
      </div>
      <p class="ui-hint">
        {{
          t(
            '他方经营贵方数据所付的全部分成，含已终止的授权。各项数据的收入见“我的产品”。',
            'This is all that others’ sales have paid for your data, also where the entrusting has ended. My products shows each dataset’s income.',
          )
        }}
      </p>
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
        <strong v-if="sums.data" class="ui-price">{{
          figureText(incomeFrom(sums.data, item.asset), 'received')
        }}</strong>
        <a :href="link('product', item.asset, { tab: 'customers' })">{{
          t('产品与收益明细', 'Products and income')
        }}</a>
      </div>
    </ItemList>
  </div>
  <ActionButtons v-if="may('sell') && datasets.length" :actions="[endEntrusting(codes)]" />
</template>
