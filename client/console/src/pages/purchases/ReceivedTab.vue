<!-- The data that others provide to the organisation, and its applications. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { explain, link, LoadState, t, text, useLoad } from '../../frame';
import ItemList from '../../shared/lists/ItemList.vue';
import ApplicationList from '../../shared/provision/ApplicationList.vue';
import { wayName } from '../../shared/provision/provision';
import { loadList } from '../../shared/records/records';

const received = useLoad(() =>
  loadList('/v1/provisions', (page: api.ProvisionPage) => page.provisions, { side: 'recipient' }),
);
</script>

<template>
  <LoadState :of="received">
    <ItemList
      v-slot="{ item }"
      :items="received.data ?? []"
      :empty="t('贵方目前没有获准使用或获得共享的数据。', 'No data is approved for you or shared with you now.')"
    >
      <div>
        <h2>
          <a :href="link('product', item.asset)" translate="no">{{ text(item.title) }}</a>
          <span class="badge">{{ wayName(item.way) }}</span>
        </h2>
        <p class="muted" translate="no">{{ text(item.provider_name) }}</p>
        <p v-if="!item.obtainable">{{ explain(item.state) }}</p>
      </div>
    </ItemList>
  </LoadState>
  <h2 class="ui-heading">{{ t('贵方的申请', 'Your applications') }}</h2>
  <ApplicationList side="applicant" />
  <p>
    <a :href="link('shop', '', { way: 'application' })">{{ t('查找可申请的数据', 'Find data to apply for') }}</a>
  </p>
</template>
