<!-- Tells the seller whether visitors see the listing, and lets it change that. -->
<script setup lang="ts">
import { t, transact } from '../../frame';
import { hasPublicListings, publicListing } from '../../shared/listings/publicity';
import type { Product } from './product';

const { product } = defineProps<{ product: Product }>();
const change = () => transact([publicListing(product.asset.code, !product.about.public)]);
</script>

<template>
  <section v-if="hasPublicListings" class="card">
    <h2>{{ t('展示范围', 'Who sees it') }}</h2>
    <p v-if="product.asset.asset.access !== 'PUBLIC'">
      {{ t('该资产未公开，因此挂牌仅向已登记机构展示。', 'Only members see it, because the asset is not public.') }}
    </p>
    <template v-else>
      <p>
        {{
          product.about.public
            ? t('所有人都能在商城看到此挂牌。', 'Everybody can find it in the shop.')
            : t('仅已登录的机构能在商城看到此挂牌。', 'Only those who are signed in can find it in the shop.')
        }}
      </p>
      <p class="muted">
        {{
          t(
            '访客看不到分成方案和客户。此设置适用于贵方对该资产的全部挂牌。',
            'Visitors never see your split or your customers. Your choice covers all your listings of this asset.',
          )
        }}
      </p>
      <button class="button no-print" @click="change">
        {{ product.about.public ? t('不再向访客展示', 'Hide from visitors') : t('向访客展示', 'Show to visitors') }}
      </button>
    </template>
  </section>
</template>
