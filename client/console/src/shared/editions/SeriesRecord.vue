<!-- What a series promises, and whether its editions came as promised. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { count, dateTime, frequencyText, locale, NoticeBar, t, word } from '../../frame';

const { series } = defineProps<{ series: api.Series }>();
const reviewers = () => new Intl.ListFormat(locale()).format(series.reviewers.map((role) => word(role).toLowerCase()));

const noData = () => (series.no_data_ms ?? []).map((ms) => dateTime(ms).replace(' 00:00:00', '')).join(t('、', ', '));

function punctuality(): string {
  const [onTime, all] = [count(series.on_time), count(series.on_time + series.late)];
  return series.on_time + series.late
    ? t(`${all} 版中有 ${onTime} 版`, `${onTime} of ${all}`)
    : t('暂无记录', 'No record yet');
}
</script>

<template>
  <NoticeBar v-if="!series.approved" kind="warn">{{
    t(
      '主管部门按当前描述和更新频率批准该系列后，才能发布版次。',
      'Editions can be published once the offices have approved the series, with its present description and frequency.',
    )
  }}</NoticeBar>
  <NoticeBar v-else-if="series.overdue" kind="warn" :title="t('未按期更新', 'The next edition is overdue')">{{
    t(`下一版应于 ${dateTime(series.due_ms)} 前发布。`, `It was due by ${dateTime(series.due_ms)}.`)
  }}</NoticeBar>
  <dl class="facts" data-test="promise">
    <dt>{{ t('承诺的更新频率', 'Promised') }}</dt>
    <dd>{{ frequencyText(series.frequency).replace(/^./, (first) => first.toUpperCase()) }}</dd>
    <template v-if="Number(series.period_ms)">
      <dt>{{ t('按期发布', 'Came on time') }}</dt>
      <dd>{{ punctuality() }}</dd>
    </template>
    <template v-if="Number(series.due_ms) && !series.overdue">
      <dt>{{ t('下一版最迟', 'Next one due by') }}</dt>
      <dd>{{ dateTime(series.due_ms) }}</dd>
    </template>
    <template v-if="series.repeated">
      <dt>{{ t('近期内容重复的版次', 'Recent editions that repeat earlier bytes') }}</dt>
      <dd>{{ count(series.repeated) }}</dd>
    </template>
    <template v-if="series.no_data_ms?.length">
      <dt>{{ t('声明无数据的周期', 'Periods without data') }}</dt>
      <dd>{{ noData() }}</dd>
    </template>
    <template v-if="series.reviewers.length">
      <dt>{{ t('逐版审查', 'Each is reviewed by') }}</dt>
      <dd>{{ t('', 'The ') + reviewers() }}</dd>
    </template>
  </dl>
</template>
