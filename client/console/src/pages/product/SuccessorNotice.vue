<!-- Says that a listing's terms have changed, and leads between the old ones and the new. -->
<script setup lang="ts">
import { link, NoticeBar, t } from '../../frame';
import PriceTag from '../../shared/listings/PriceTag.vue';
import type { Product } from './product';

defineProps<{ product: Product }>();
</script>

<template>
  <NoticeBar v-if="product.replaced" :title="t('卖方已变更交易条件', 'The seller has changed its terms')">
    {{ t('本页显示现行条件。该链接原为', 'This page shows the present ones. Your link was for') }}
    <a :href="link('product', product.replaced.id, { earlier: 1 })">
      <PriceTag :terms="{ ...product.replaced.terms, calls: product.replaced.calls }" /> </a
    >{{ t('。', '.') }}
  </NoticeBar>
  <NoticeBar v-else-if="product.about.successor" :title="t('这是此前的交易条件', 'These are earlier terms')">
    {{ t('按此条件售出的许可继续有效。', 'Licences that were sold under them run on.') }}
    <a :href="link('product', product.about.successor)">{{ t('查看现行条件', 'See the present terms') }}</a>
  </NoticeBar>
</template>
