<script setup lang="ts">
// The red bar of an asset that is frozen or otherwise stopped, with as much of the reason as the reader may see.
import type { api } from '@sanquan/client';
import { NoticeBar, PartyName, dateTime, explain, t, word } from '../../../frame';
import StopList from '../../../shared/assets/StopList.vue';
import { toneOf } from '../../../shared/assets/tone';

defineProps<{ shown: api.Asset }>();
</script>

<template>
  <NoticeBar
    v-if="shown.effective_status === 'ASSET_FROZEN'"
    kind="bad"
    :title="t('该资产已冻结，暂不能交易或使用。', 'This asset is frozen. It cannot be traded or used.')"
  >
    <template v-if="shown.freeze">
      <template v-if="!shown.stops">
        <PartyName :id="shown.freeze.by" />
        {{ t(`将其冻结至 ${dateTime(shown.freeze.until_ms)}。`, `froze it until ${dateTime(shown.freeze.until_ms)}.`) }}
      </template>
      {{
        shown.freeze.ratified
          ? t('领导小组已追认。', 'The leading group has ratified this.')
          : t('领导小组尚未追认。', 'The leading group has not ratified this yet.')
      }}
      <div v-if="!shown.stops">
        {{ t('理由：', 'Reason: ') }}<bdi translate="no">{{ shown.freeze.reason }}</bdi>
      </div>
    </template>
    <StopList :stops="shown.stops" />
  </NoticeBar>
  <NoticeBar
    v-else-if="toneOf(shown.effective_status) === 'bad' || shown.stops"
    kind="bad"
    :title="
      t(
        `该资产目前不能交易：${word(shown.effective_status)}。`,
        `This asset cannot be traded now (${word(shown.effective_status)}).`,
      )
    "
  >
    {{ shown.blocked_by ? explain(shown.blocked_by) : '' }}
    <StopList :stops="shown.stops" />
  </NoticeBar>
</template>
