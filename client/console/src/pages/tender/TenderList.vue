<!-- All tenders, newest first. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { dateTime, link, LoadState, PartyName, t, text, useLoad } from '../../frame';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ItemList from '../../shared/lists/ItemList.vue';
import { loadList } from '../../shared/records/records';
import { announce, mySectors } from './forms';
import { franchiseText, stageText } from './story';

const list = useLoad(async () =>
  (await loadList('/v1/tenders', (page: api.TenderPage) => page.tenders)).sort(
    (one, other) => Number(other.opened_ms) - Number(one.opened_ms),
  ),
);
</script>

<template>
  <div>
    <h1>{{ t('招标', 'Tenders') }}</h1>
    <p class="lead">
      {{
        t(
          '主管部门公开招标，由中标的平台公司运营该行业的公共数据。',
          'An authority holds a public tender, and the winner operates its sector’s public data.',
        )
      }}
    </p>
  </div>
  <ActionButtons v-if="mySectors().length" :actions="[announce()]" />
  <LoadState :of="list">
    <ItemList
      v-slot="{ item }"
      :items="list.data ?? []"
      :loaded="list.data?.length"
      :empty="t('暂无招标公告。', 'No tender has been announced.')"
    >
      <div>
        <h2>
          <a :href="link('tender', item.id)" translate="no">{{ text(item.terms.title) }}</a>
        </h2>
        <p class="ui-facts">
          <span class="badge" :class="{ good: item.stage === 'bidding' }">{{ stageText(item) }}</span>
          <span>{{ franchiseText(item) }}</span>
          <span v-if="item.winner">{{ t('中标方：', 'Winner: ') }}<PartyName :id="item.winner" /></span>
          <span v-else>{{ t('投标截止：', 'Bids close: ') + dateTime(item.terms.bids_close_ms) }}</span>
          <span v-if="item.own_bid">{{ t('贵方已投标', 'You have bid') }}</span>
        </p>
      </div>
    </ItemList>
  </LoadState>
</template>
