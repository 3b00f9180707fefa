<!-- Who is or was allowed to have a dataset's file, and the downloads that its service or host reports. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import { count, date, explain, LoadState, may, PartyName, t, useLoad, visible } from '../../../frame';
import ActionButtons from '../../../shared/forms/ActionButtons.vue';
import ItemList from '../../../shared/lists/ItemList.vue';
import { loadDownloads } from '../../../shared/provision/downloads';
import { loadList } from '../../../shared/records/records';
import { withdrawAccess } from './actions';

/** The record of holders outlasts a withdrawal. A `platform` loses its access by the end of the entrusting. */
const {
  code,
  isProvided,
  platform = undefined,
} = defineProps<{ code: string; isProvided?: boolean; platform?: string }>();
const holders = useLoad(() => loadList(`/v1/assets/${code}/holders`, (page: api.DataHolderPage) => page.holders));
const isShown = computed(() => isProvided || Boolean(holders.data?.length));
const reported = useLoad(async () => (isShown.value ? loadDownloads() : undefined));
const downloads = computed(() => reported.data?.get(code));
const downloadsBy = (holder: string) =>
  count(downloads.value?.holders?.find(({ organisation }) => organisation === holder)?.downloads ?? 0);
</script>

<template>
  <section v-if="isShown" class="card stack" data-test="holders">
    <h2>{{ t('持有方与下载', 'Holders and downloads') }}</h2>
    <p v-if="reported.data">
      {{ t('交付服务或代存方报告的下载次数：', 'Downloads that your service or host reports: ')
      }}<strong>{{ count(downloads?.downloads ?? 0) }}</strong>
    </p>
    <p v-else-if="reported.error" class="muted">
      {{ t('暂时无法从交付服务读取下载次数。', 'No delivery service reports its downloads here now.') }}
    </p>
    <LoadState :of="holders">
      <ItemList
        v-slot="{ item }"
        :items="holders.data ?? []"
        :empty="t('贵方尚未指定任何接收方或代存方。', 'You have named no recipient or host.')"
      >
        <div>
          <PartyName :id="item.holder" />
          <p class="ui-facts">
            <span class="badge">{{ item.role === 'host' ? t('代存方', 'Host') : t('接收方', 'Recipient') }}</span>
            <span>{{ t(`${date(item.since_ms)} 起`, `Since ${date(item.since_ms)}`) }}</span>
            <span v-if="reported.data && item.role !== 'host'"
              >{{ t('下载次数：', 'Downloads: ') }}{{ downloadsBy(item.holder) }}</span
            >
            <span v-if="item.running && item.until_ms">{{ t('期限至', 'Until') }} {{ date(item.until_ms) }}</span>
            <span v-if="item.blocked_by" class="badge bad">{{ t('不可用', 'Barred') }}</span>
            <span v-else-if="!item.running" class="badge warn"
              >{{ t('已终止', 'Ended') }} {{ item.ended_ms && date(item.ended_ms) }}</span
            >
          </p>
          <p v-if="item.blocked_by">{{ explain(item.blocked_by) }}</p>
          <p v-if="item.end_reason" translate="no">{{ visible(item.end_reason) }}</p>
        </div>
        <ActionButtons
          v-if="item.role !== 'host' && item.holder !== platform && item.withdrawal?.length && may('sell')"
          :actions="[withdrawAccess(item)]"
        />
      </ItemList>
    </LoadState>
  </section>
</template>
