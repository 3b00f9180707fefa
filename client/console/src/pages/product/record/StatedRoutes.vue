<!-- What the offices review of an API: each route, and an example of its answer. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { t, visible } from '../../../frame';

defineProps<{ routes: api.StatedRoute[] }>();
</script>

<template>
  <section class="card stack" data-test="stated-routes">
    <h2>{{ t('送审的接口路由', 'Routes for review') }}</h2>
    <p class="muted">
      {{
        t(
          '调用只返回应答，不提供文件。示例由卖方提供，*** 表示隐去的值，× 后为条数。',
          'A call gives an answer, and no file. In the seller’s examples, *** hides a value and × counts entries.',
        )
      }}
    </p>
    <div v-for="route in routes" :key="route.statement" class="route">
      <p class="row">
        <strong class="code" translate="no">{{ visible(`${route.method} ${route.name}`) }}</strong>
        <span class="badge" :class="{ warn: !route.reviewed }">{{
          route.reviewed ? t('已审查', 'Reviewed') : t('新增或有变更', 'New or changed')
        }}</span>
      </p>
      <p v-if="route.about" translate="no">{{ visible(route.about) }}</p>
      <p v-if="route.parameters">
        {{ t('参数：', 'Parameters: ') }}<span class="code" translate="no">{{ visible(route.parameters) }}</span>
      </p>
      <p v-if="route.answer">
        {{ t('应答示例：', 'Example answer: ') }}<span class="code" translate="no">{{ visible(route.answer) }}</span>
      </p>
      <p v-else class="muted">{{ t('卖方未提供应答示例', 'The seller has given no example answer') }}</p>
    </div>
  </section>
</template>

<style scoped>
.route {
  overflow-wrap: anywhere;
}
</style>
