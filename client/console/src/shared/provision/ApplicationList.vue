<!-- Applications for data, newest first, with the reader's buttons. The page needs an ActionDialog. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { link, PartyName, t, text } from '../../frame';
import ActionButtons from '../forms/ActionButtons.vue';
import PagedList from '../lists/PagedList.vue';
import { usePages } from '../lists/paging';
import ApplicationFacts from './ApplicationFacts.vue';
import { applicationActions } from './applications';

const PAGE_APPLICATIONS = 20;
const { side, asset } = defineProps<{ side: 'applicant' | 'provider'; asset?: string }>();
const pages = usePages(
  '/v1/applications',
  () => ({ side, asset }),
  (page: api.DataApplicationPage) => page.applications,
  PAGE_APPLICATIONS,
);
</script>

<template>
  <PagedList :of="pages" :empty="t('暂无申请。', 'There are no applications.')">
    <ul class="ui-list">
      <li v-for="one in pages.items" :key="one.id" class="card ui-item" data-test="application">
        <div>
          <a v-if="!asset" :href="link('product', one.asset)" translate="no"
            ><strong>{{ text(one.title) }}</strong></a
          >
          <p v-if="side !== 'applicant'">{{ t('申请方：', 'Applicant: ') }}<PartyName :id="one.applicant" /></p>
          <p v-if="side !== 'provider'">{{ t('提供方：', 'Provider: ') }}<PartyName :id="one.provider" /></p>
          <ApplicationFacts :application="one" />
        </div>
        <ActionButtons :actions="applicationActions(one)" />
      </li>
    </ul>
  </PagedList>
</template>
