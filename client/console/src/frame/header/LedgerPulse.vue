<!-- The line above every page that says how fresh the answers are, and whose they are. -->
<script setup lang="ts">
import { computed, onUnmounted, ref } from 'vue';
import { count, link, NoticeBar, relative, status, t } from '..';
import { forwarded, lost, nodes } from '../pulse';

const now = ref(Date.now());
const ticker = setInterval(() => (now.value = Date.now()), 1000);
onUnmounted(() => clearInterval(ticker));

const agreeing = computed(() => nodes.value.filter(({ verdict }) => verdict === 'agrees').length);
const well = computed(() => agreeing.value === nodes.value.length);
const agreement = computed(() => {
  const all = nodes.value.length;
  if (forwarded.value) return t(`${agreeing.value}/${all} 个节点一致`, `${agreeing.value} of ${all} nodes agree`);
  return well.value
    ? t('本节点与法定多数一致', 'This node agrees with the quorum')
    : t('本节点异常', 'This node has a problem');
});
</script>

<template>
  <aside class="pulse" :aria-label="t('账本状态', 'Ledger status')">
    <div v-if="status" class="column row">
      <span
        >{{ t('高度', 'Height') }} <b>{{ count(status.height) }}</b></span
      >
      <span
        >{{ t('应答节点', 'Read from') }} <b>{{ status.name }}</b></span
      >
      <a v-if="nodes.length" class="badge" :class="well ? 'good' : 'bad'" :href="link('network')"
        >{{ well ? '✓' : '!' }} {{ agreement }}</a
      >
      <span v-if="status.profile === 'demo'" class="badge warn">{{ t('演示链', 'Demo chain') }}</span>
      <span
        >{{ t('最新区块', 'Last block') }} <b>{{ relative(Math.min(Number(status.time_ms), now - 1), now) }}</b></span
      >
    </div>
    <div v-else class="column">{{ t('正在连接…', 'Connecting…') }}</div>
    <div v-if="lost" class="column">
      <NoticeBar kind="bad" :title="t('没有节点应答', 'No node answers')">
        {{
          t(
            '页面内容可能已过时。连接恢复后将自动更新。',
            'What you see may be out of date. The page updates itself when a node returns.',
          )
        }}
      </NoticeBar>
    </div>
  </aside>
</template>

<style scoped>
.pulse {
  padding: 7px 0;
  border-bottom: 1px solid var(--line);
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
a {
  text-decoration: none;
}
</style>
