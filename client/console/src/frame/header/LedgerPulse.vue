<!-- The line below every page that says how fresh the answers are, whose they are, and which clock they use. -->
<script setup lang="ts">
import { onUnmounted, ref } from 'vue';
import { link, me, relative, status, t } from '..';
import ClockChoice from './ClockChoice.vue';
import NodeAgreement from './NodeAgreement.vue';

const now = ref(Date.now());
const ticker = setInterval(() => (now.value = Date.now()), 1000);
onUnmounted(() => clearInterval(ticker));
</script>

<template>
  <footer class="pulse" :aria-label="t('账本状态', 'Ledger status')">
    <div v-if="status" class="column row">
      <NodeAgreement when="well" />
      <span :title="t(`应答节点：${status.name}`, `Read from ${status.name}`)"
        >{{ t('最近记账', 'Last entry') }} <b>{{ relative(Math.min(Number(status.time_ms), now - 1), now) }}</b></span
      >
      <span v-if="status.profile === 'demo'">{{ t('演示链', 'Demo chain') }}</span>
      <a v-if="!me" :href="link('settings', 'more')">{{ t('更多页面', 'More pages') }}</a>
      <ClockChoice />
    </div>
    <div v-else class="column">{{ t('正在连接…', 'Connecting…') }}</div>
  </footer>
</template>

<style scoped>
.pulse {
  padding: 12px 0;
  border-top: 1px solid var(--line);
  background: #fff;
  color: var(--muted);
  font-size: 13px;
}
.row {
  gap: 2px 18px;
}
b {
  color: var(--ink);
  font-weight: 500;
}
select {
  margin-left: auto;
}
</style>
