<!-- The data for an office that has to judge it: the sample, and the whole file once the seller agrees. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { editionText, LoadState, NoticeBar, PartyName, t, useLoad, visible } from '../../../frame';
import FileCard from '../../../shared/downloads/FileCard.vue';
import ActionButtons from '../../../shared/forms/ActionButtons.vue';
import AssetInspection from '../../../shared/inspection/AssetInspection.vue';
import { askForFile } from '../../../shared/reviews/file-requests';
import SampleView from '../../../shared/samples/SampleView.vue';
import { loadReview } from './review';

const { shown } = defineProps<{ shown: api.Asset }>();
const review = useLoad(() => loadReview(shown));
</script>

<template>
  <div v-if="review.data" class="stack" :data-test="review.data.supervises ? 'supervision' : 'review'">
    <SampleView v-if="review.data.sample" :asset="shown.code" :seller="review.data.seller" signed />
    <section class="card stack">
      <h2>{{ t('调阅数据', 'The file for your review') }}</h2>
      <p v-if="review.data.supervises" class="muted">
        {{
          t(
            '贵方对该资产负有监管职责，可随时申请调阅。',
            'Your office supervises this asset, so you can ask for its files at any time.',
          )
        }}
      </p>
      <p v-else-if="!review.data.sample" class="muted">
        {{ t('卖方未提供样例。', 'The seller has given no sample.') }}
      </p>
      <NoticeBar
        v-if="review.data.file === 'AGREED'"
        kind="good"
        :title="t('卖方已同意调阅', 'The seller has agreed')"
        >{{
          review.data.sources.length
            ? t('贵方可在下方下载。', 'You can download it below.')
            : t(
                '该文件目前无法在线获取，请与卖方约定其他方式。',
                'It cannot be downloaded now. Arrange another way with the seller.',
              )
        }}</NoticeBar
      >
      <NoticeBar v-else-if="review.data.file === 'ASKED'" :title="t('等待卖方答复', 'Waiting for the seller’s answer')">
        <PartyName :id="review.data.seller" />
      </NoticeBar>
      <template v-else>
        <NoticeBar
          v-if="review.data.file === 'REFUSED'"
          kind="warn"
          :title="t('卖方已拒绝调阅', 'The seller has declined')"
        >
          <span translate="no">{{ visible(review.data.refusal ?? '') }}</span>
        </NoticeBar>
        <p>
          {{
            t('经卖方同意，贵方可在本页下载完整文件。', 'If the seller agrees, you can download the whole file here.')
          }}
        </p>
        <ActionButtons :actions="[askForFile(shown.code, review.data.seller, review.data.grounds)]" />
      </template>
    </section>
    <template v-for="source in review.data.sources" :key="source.content">
      <h2 v-if="source.edition">
        {{ (review.data.supervises ? '' : t('待审：', 'To review: ')) + editionText(source.edition) }}
      </h2>
      <FileCard :id="`review-${source.content}`" :source="source" has-service />
      <AssetInspection v-if="source.edition" :code="shown.code" :asset="shown.asset" :file="source.content" is-office />
    </template>
  </div>
  <LoadState v-else-if="review.error" :of="review" />
</template>
