<script setup lang="ts">
// Surrounds a screen of usePages with its progress, its empty state and the buttons that turn it.
import { LoadState, t } from '../../frame';
import { ElButton } from '../../frame/widgets';
import type { Turnable } from './paging';

defineProps<{ of: Turnable; empty: string }>();
</script>

<template>
  <LoadState :of="of.load">
    <slot v-if="of.items.length" />
    <p v-else-if="of.load.data?.next" class="muted">
      {{ t('暂未找到，请翻页继续查找。', 'Nothing yet. Go to the next page to keep searching.') }}
    </p>
    <p v-else class="muted">{{ of.cursors.length ? t('没有更多记录。', 'There is nothing more.') : empty }}</p>
    <div v-if="of.cursors.length || of.load.data?.next" class="row turner no-print">
      <ElButton :disabled="!of.cursors.length" @click="of.turn(false)">{{ t('上一页', 'Previous') }}</ElButton>
      <span class="muted">{{ t(`第 ${of.cursors.length + 1} 页`, `Page ${of.cursors.length + 1}`) }}</span>
      <ElButton :disabled="!of.load.data?.next" @click="of.turn(true)">{{ t('下一页', 'Next') }}</ElButton>
    </div>
  </LoadState>
</template>

<style scoped>
.turner {
  justify-content: flex-end;
  margin-top: 12px;
}
</style>
