<!-- Whether the nodes agree. Good news waits below the page, and bad news stands above it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { dateTime, link, NoticeBar, status, t } from '..';
import { isCatchingUp } from '../agreement';
import { forwarded, lost, nodes } from '../pulse';

defineProps<{ when: 'well' | 'troubled' }>();
const agreeing = computed(() => nodes.value.filter(({ verdict }) => verdict === 'agrees').length);
const well = computed(() => agreeing.value === nodes.value.length);
const agreement = computed(() => {
  if (well.value) return t('账本正常', 'The ledger is in order');
  const [sound, all] = [agreeing.value, nodes.value.length];
  return forwarded.value
    ? t(`${all} 台账本服务器中有 ${sound} 台正常`, `Ledger servers in order: ${sound} of ${all}`)
    : t('本站的账本服务器异常', 'This site’s ledger server has a problem');
});
</script>

<template>
  <template v-if="when === 'well'">
    <a v-if="well && nodes.length" class="badge good" :href="link('network')">✓ {{ agreement }}</a>
  </template>
  <aside v-else-if="lost || !well" class="column" :aria-label="t('节点异常', 'Trouble with nodes')">
    <NoticeBar v-if="lost" kind="bad" :title="t('没有节点应答', 'No node answers')">
      {{
        t(
          '页面内容可能已过时。连接恢复后将自动更新。',
          'What you see may be out of date. The page updates itself when a node returns.',
        )
      }}
    </NoticeBar>
    <NoticeBar
      v-else-if="isCatchingUp(status)"
      kind="bad"
      :title="t('本节点落后于账本', 'This node is behind the ledger')"
    >
      {{
        t(
          `页面内容截至 ${dateTime(status?.time_ms)}，此后的记录尚未同步。`,
          `The pages lack all that happened after ${dateTime(status?.time_ms)}.`,
        )
      }}
    </NoticeBar>
    <a v-else class="badge bad" :href="link('network')">! {{ agreement }}</a>
  </aside>
</template>

<style scoped>
aside {
  padding-top: 12px;
}
a {
  text-decoration: none;
}
</style>
