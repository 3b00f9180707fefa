<!-- What a buyer of calls can ask for. -->
<script setup lang="ts">
import type { decoded } from '@sanquan/client';
import { t, visible } from '../../frame';

defineProps<{ calls: decoded.CallOffer }>();
</script>

<template>
  <section class="card stack">
    <h2>{{ t('可调用的接口', 'What you can call') }}</h2>
    <p class="muted">
      {{
        t(
          '数据留在卖方，买方逐次调用取得结果，不下载文件。',
          'The data stays with the seller. You get an answer to each call, and no file.',
        )
      }}
    </p>
    <dl class="facts">
      <template v-for="route in calls.routes" :key="route.name">
        <dt class="code">{{ route.method }} {{ route.name }}</dt>
        <dd v-if="route.about" translate="no">{{ visible(route.about) }}</dd>
        <dd v-else class="muted">{{ t('卖方未提供说明。', 'The seller has given no description.') }}</dd>
      </template>
    </dl>
  </section>
</template>

<style scoped>
.card > .facts {
  align-items: baseline;
  margin-top: 12px;
}
</style>
