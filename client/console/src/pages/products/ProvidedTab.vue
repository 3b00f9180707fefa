<!-- The data that the organisation provides without a price, with one signature for all that wait for it. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import { count, link, LoadState, may, t, text, useLoad } from '../../frame';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ItemList from '../../shared/lists/ItemList.vue';
import ApplicationList from '../../shared/provision/ApplicationList.vue';
import { loadDownloads } from '../../shared/provision/downloads';
import { prepareAll } from '../../shared/provision/moves';
import { loadList } from '../../shared/records/records';
import ProductRow from './ProductRow.vue';

const provided = useLoad(() =>
  loadList('/v1/provisions', (page: api.ProvisionPage) => page.provisions.filter((one) => !one.entrusting), {
    side: 'provider',
  }),
);
const reported = useLoad(loadDownloads);
const unfinished = computed(() => provided.data?.filter(({ obtainable }) => !obtainable) ?? []);

const signAll = () => prepareAll(t('批量签署提供', 'Sign for all that are ready'), unfinished.value);
</script>

<template>
  <div class="split">
    <div class="stack">
      <LoadState :of="provided">
        <ActionButtons v-if="may('sell')" :actions="unfinished.length ? [signAll()] : []">
          <a :href="link('products', 'provide-table')">{{ t('用表格批量提供', 'Provide many from a spreadsheet') }}</a>
        </ActionButtons>
        <ItemList
          v-slot="{ item }"
          :items="provided.data ?? []"
          :loaded="provided.data?.length"
          :empty="
            t('贵方尚未开放或共享数据，请从“提供数据”开始。', 'You provide no data yet. Begin with Provide data.')
          "
        >
          <ProductRow :key="item.asset" :code="item.asset" :title="text(item.title)" />
          <span v-if="reported.data" class="muted"
            >{{ t('下载次数：', 'Downloads: ') }}{{ count(reported.data.get(item.asset)?.downloads ?? 0) }}</span
          >
        </ItemList>
      </LoadState>
    </div>
    <section>
      <h2>{{ t('申请', 'Applications') }}</h2>
      <ApplicationList side="provider" />
    </section>
  </div>
</template>
