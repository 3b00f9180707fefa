<!-- Every share and every missing paper of a product, before anything is signed. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import { date, money, NoticeBar, PartyName, percent, t, text } from '../../../frame';
import { withoutJargon } from '../../../frame/prose';
import { stepTitle } from '../../../shared/selling/way';

const { preview } = defineProps<{ preview: api.ProductPreview; obstacles: string[] }>();
const rest = computed(() => Object.values(preview.dues).reduce((left, share) => left - share, 10_000));
const papers = computed(() =>
  preview.steps.filter(({ step, state }) => ['statement', 'contract'].includes(step) && state !== 'done'),
);
</script>

<template>
  <div class="stack" data-test="preview">
    <h2 class="ui-section">{{ t('分成与所需材料', 'Shares and papers') }}</h2>
    <dl class="facts">
      <template v-for="(share, owner) in preview.dues" :key="owner">
        <dt><PartyName :id="String(owner)" /></dt>
        <dd>{{ percent(share) }}</dd>
      </template>
      <template v-if="!obstacles.length">
        <dt>{{ t('贵方', 'You') }}</dt>
        <dd>{{ t(`${percent(rest)}，交易中心服务费从中支付`, `${percent(rest)}, less the exchange’s fee`) }}</dd>
      </template>
      <template v-if="preview.minimum_price">
        <dt>{{ t('最低售价', 'Lowest price') }}</dt>
        <dd>{{ money(preview.minimum_price) }}</dd>
      </template>
      <template v-if="preview.grant_until_ms">
        <dt>{{ t('买方使用期最晚至', 'Licences end by') }}</dt>
        <dd>{{ date(preview.grant_until_ms) }}</dd>
      </template>
    </dl>
    <NoticeBar v-for="obstacle in obstacles" :key="obstacle" kind="warn" :title="obstacle" />
    <NoticeBar v-if="papers.length" :title="t('上架前还需要下列材料', 'These papers are needed before the sale')">
      <p v-for="(paper, index) in papers" :key="index">
        <strong>{{ stepTitle(paper) }}</strong> {{ withoutJargon(text(paper.sentence)) }}
      </p>
    </NoticeBar>
    <p v-else-if="!obstacles.length">{{ t('无须补充其他材料。', 'No further paper is needed.') }}</p>
  </div>
</template>
