<!-- The assets that the organisation owns. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed, ref } from 'vue';
import { date, explain, link, LoadState, percent, t, text, useLoad, word } from '../../frame';
import { mandateToSell } from '../../shared/accounts/mandates';
import { sellOwnership } from '../../shared/accounts/ownership-sale';
import { grantActions } from '../../shared/assets/grants';
import StopList from '../../shared/assets/StopList.vue';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ItemList from '../../shared/lists/ItemList.vue';
import { loadList, myId, type Asset } from '../../shared/records/records';

const assets = useLoad(() => loadList('/v1/assets', (page: api.AssetPage) => page.assets, { owner: myId() }));
const filter = ref('');
const shown = computed(() =>
  (assets.data ?? []).filter(({ code, title }) =>
    [code, title?.zh, title?.en].join(' ').toLowerCase().includes(filter.value.trim().toLowerCase()),
  ),
);
const myShare = ({ asset }: Asset) => asset.owners.find((owner) => owner.organisation === myId())?.basis_points ?? 0;
</script>

<template>
  <LoadState :of="assets">
    <div class="desk-filters">
      <label>{{ t('名称或编码', 'Title or code') }} <input v-model="filter" class="desk-input" /></label>
      <a :href="link('sell')">{{ t('出售数据', 'Sell data') }}</a>
      <a :href="link('register')">{{ t('登记新数据', 'Register a dataset') }}</a>
    </div>
    <ItemList
      v-slot="{ item }"
      :items="shown"
      :loaded="assets.data?.length"
      :empty="t('未找到贵方的数据资产。', 'No assets of yours were found.')"
    >
      <div>
        <h2>
          <a :href="link('asset', item.code)" translate="no">{{ item.title ? text(item.title) : item.code }}</a>
          <span class="badge" :class="{ bad: item.blocked_by }">{{ word(item.effective_status) }}</span>
        </h2>
        <p class="desk-facts">
          <span>{{ t('阶段：', 'Stage: ') }}{{ word(item.asset.stage) }}</span>
          <span>{{ t('我方份额', 'You own') }} {{ percent(myShare(item)) }}</span>
          <span v-if="item.asset.certificate"
            >{{ t('证书有效期至', 'Certified until') }} {{ date(item.asset.certificate_until_ms) }}</span
          >
        </p>
        <p v-if="item.blocked_by">{{ explain(item.blocked_by) }}</p>
        <StopList :stops="item.stops" />
      </div>
      <ActionButtons
        :actions="
          item.asset.certificate && !item.blocked_by
            ? [...grantActions(item), sellOwnership(item.code), mandateToSell(item.code)]
            : []
        "
      >
        <a :href="link('register', item.code)">{{ t('挂牌进度', 'Steps to a listing') }}</a>
      </ActionButtons>
    </ItemList>
  </LoadState>
</template>
