<!-- The most urgent requests that wait for this exchange or bank. Its inbox has all of them. -->
<script setup lang="ts">
import { get, link, LoadState, t, useLoad } from '../../frame';
import type { Tables } from '../records/records';
import { ANSWER_FORM } from '../records/statements';
import RequestTask from './RequestTask.vue';

const SHOWN_MAX = 20;
const waiting = useLoad(
  async () => {
    const { tables } = await get<Tables<{ subject: string; command: string }>>('/v1/waiting', { top: 200 });
    return tables[0].rows.filter(({ command }) => command.includes(` ${ANSWER_FORM} `)).map(({ subject }) => subject);
  },
  { live: true },
);
</script>

<template>
  <section v-if="waiting.error || waiting.data?.length" class="card">
    <h2>{{ t('待办理的申请', 'Requests that wait for you') }}</h2>
    <LoadState :of="waiting">
      <RequestTask v-for="id in waiting.data?.slice(0, SHOWN_MAX)" :id="id" :key="id" />
      <p v-if="waiting.data && waiting.data.length > SHOWN_MAX">
        <a :href="link('inbox')">{{ t('其余申请见待办', 'The others are in your inbox') }}</a>
      </p>
    </LoadState>
  </section>
</template>
