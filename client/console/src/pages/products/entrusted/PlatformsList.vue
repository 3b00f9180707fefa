<!-- The datasets from which a platform company can make products. -->
<script setup lang="ts">
import { explain, link, may, t, text } from '../../../frame';
import ItemList from '../../../shared/lists/ItemList.vue';
import type { Provision } from '../../../shared/provision/provision';
import TermsLine from './TermsLine.vue';

defineProps<{ datasets: Provision[] }>();
</script>

<template>
  <p>
    {{
      t(
        '下列数据已授权贵方运营。请先下载，加工后作为产品出售。',
        'This data is entrusted to you. Download it, and sell what you make from it as a product.',
      )
    }}
  </p>
  <ItemList v-slot="{ item }" :items="datasets" :loaded="datasets.length" empty="">
    <div>
      <h2>
        <a :href="link('product', item.asset)" translate="no">{{ text(item.title) }}</a>
      </h2>
      <TermsLine v-if="item.entrusting" :party="item.provider" :terms="item.entrusting" />
      <p v-if="!item.obtainable">{{ explain(item.state) }}</p>
    </div>
    <div v-if="item.held" class="row">
      <a :href="link('product', item.asset)">{{ t('查看与下载', 'See and download') }}</a>
      <a v-if="may('sell')" class="button" :href="link('products', 'make', { from: item.asset })">{{
        t('开发产品', 'Make a product')
      }}</a>
    </div>
  </ItemList>
</template>
