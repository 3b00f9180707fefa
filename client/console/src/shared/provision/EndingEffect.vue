<!-- What the end of an entrusting means for the platform's products and their customers. -->
<script setup lang="ts">
import { computed } from 'vue';
import { count, date, t, text } from '../../frame';
import type { Provision } from './provision';

const { datasets } = defineProps<{ datasets: Provision[] }>();
const endings = computed(() => datasets.flatMap(({ ending }) => ending ?? []));
// A product may use several of the datasets.
const products = computed(() => new Map(endings.value.flatMap((one) => one.products).map((one) => [one.asset, one])));
const lastEnd = computed(() => Math.max(0, ...endings.value.map(({ until_ms }) => Number(until_ms ?? 0))));
</script>

<template>
  <p>
    {{
      t(
        '平台公司将立即无法下载，已下载的副本无法收回。',
        'The platform’s downloads stop at once, but its copies cannot be called back.',
      )
    }}
  </p>
  <table v-if="products.size" class="table" data-test="ending">
    <thead>
      <tr>
        <th>{{ t('将停止销售的产品', 'Product that can no longer be sold') }}</th>
        <th>{{ t('有效的付费许可', 'Running paid licences') }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="[code, product] in products" :key="code">
        <td translate="no">{{ text(product.title) }}</td>
        <td>{{ count(product.paid_licences) }}</td>
      </tr>
    </tbody>
  </table>
  <p v-else>{{ t('没有产品受到影响。', 'No product is affected.') }}</p>
  <p v-if="endings.some(({ left_off }) => left_off)">
    {{ t('另有部分产品或许可未列出。', 'Some products or licences are not counted here.') }}
  </p>
  <p v-if="lastEnd">
    {{
      t(
        `已付费的许可继续有效，最晚至 ${date(lastEnd)}。订阅不再有新版次，未履行部分的款项退还客户。`,
        `Paid licences run on, the last until ${date(lastEnd)}. Subscribers get no more editions, and their unearned money is returned.`,
      )
    }}
  </p>
</template>
