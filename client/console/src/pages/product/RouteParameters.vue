<!-- What a call of one route may or must say. -->
<script setup lang="ts">
import { t } from '../../frame';
import type { Parameter } from './route-guides';

defineProps<{ parameters: Parameter[] }>();
const placeName = (place: string) =>
  new Map([
    ['path', t('路径参数', 'In the path')],
    ['query', t('查询参数', 'In the query')],
    ['header', t('请求头', 'A header')],
    ['body', t('请求正文', 'In the body')],
  ]).get(place);
</script>

<template>
  <table class="table">
    <thead>
      <tr>
        <th scope="col">{{ t('参数', 'Parameter') }}</th>
        <th scope="col">{{ t('说明', 'Meaning') }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(one, index) in parameters" :key="index">
        <td>
          <span class="code" translate="no">{{ one.name }}</span>
          <div class="muted">
            {{ placeName(one.place) }}
            <span v-if="one.required" class="badge">{{ t('必填', 'Required') }}</span>
          </div>
        </td>
        <td>
          <div translate="no">{{ one.description }}</div>
          <div class="details muted">
            <span v-if="one.type" class="code" translate="no">{{ one.type }}</span>
            <span v-if="one.values.length">
              {{ t('可选值：', 'One of: ') }}<bdi translate="no">{{ one.values.join(t('、', ', ')) }}</bdi>
            </span>
            <span v-if="one.usual">
              {{ t('默认值：', 'Default: ') }}<bdi translate="no">{{ one.usual }}</bdi>
            </span>
          </div>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  table-layout: fixed;
}
th:first-child {
  width: 34%;
}
td {
  vertical-align: baseline;
}
.details {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  column-gap: 16px;
}
</style>
