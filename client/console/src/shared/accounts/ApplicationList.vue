<!-- The applications that wait at the portal for this office, oldest first. -->
<script setup lang="ts">
import { dateTime, get, LoadState, t, text, useLoad } from '../../frame';
import './accounts.css';
import { applicationLink } from './application';
import { APPLICATIONS, readsPapers, type Filed } from './papers';

const waiting = useLoad(async () =>
  readsPapers() ? (await get<{ applications: Filed[] }>(APPLICATIONS)).applications : [],
);
</script>

<template>
  <LoadState v-if="waiting.error" :of="waiting" />
  <section v-else-if="waiting.data?.length" class="card" data-test="applications">
    <h2>{{ t('待办理的机构申请', 'Applications that wait for you') }}</h2>
    <div v-for="{ id, application, purpose, received_ms } in waiting.data" :key="id" class="account-line">
      <div class="row">
        <a :href="applicationLink(application, purpose)" translate="no">{{ text(application.organisation.name) }}</a>
        <span v-if="purpose === 'new_key'" class="badge warn">{{ t('补办密钥', 'Lost keys') }}</span>
        <span v-else class="badge">{{ t('申请加入', 'Wants to join') }}</span>
      </div>
      <span class="muted">{{ dateTime(received_ms) }}</span>
    </div>
  </section>
</template>
