<!-- What a seller can do with a file whose identifier is already registered. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { AssetName, get, hasRules4, link, NoticeBar, PowerNotice, t, useLoad } from '../../../frame';
import EditionList from '../../../shared/editions/EditionList.vue';
import { myId } from '../../../shared/records/records';

const { code } = defineProps<{ code: string }>();
const own = useLoad(async () => {
  const { owners } = (await get<api.Asset>(`/v1/assets/${code}`)).asset;
  return owners.some(({ organisation }) => organisation === myId()) ? owners : undefined;
});
</script>

<template>
  <NoticeBar kind="warn" data-test="registered">
    <div>{{ t('使用该编号的数据：', 'The data with this number: ') }}<AssetName :code="code" /></div>
    <template v-if="own.data">
      <p v-if="hasRules4()">
        {{
          t(
            '如需更新该数据，请在下方更正原文件，或作为连续更新的系列发布新一版。挂牌和客户均会保留。',
            'To update it, correct its file below, or publish the next edition of a series. It keeps its listings and its customers.',
          )
        }}
      </p>
      <a :href="link('product', code)">{{ t('打开该产品', 'Open the product') }}</a>
    </template>
  </NoticeBar>
  <PowerNotice v-if="own.data" power="publish" />
  <EditionList v-if="own.data && hasRules4()" :asset="code" :owners="own.data" />
</template>
