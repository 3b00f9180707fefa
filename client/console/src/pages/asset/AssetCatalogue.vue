<script setup lang="ts">
// The assets that the reader may see, by sector and owner.
import { PartyName, go, link, me, route, t } from '../../frame';
import SectorChoice from '../market/SectorChoice.vue';
import AssetList from './AssetList.vue';

const filter = () => ({ sector: route.query.sector ?? '', owner: route.query.owner ?? '' });
</script>

<template>
  <div class="page-head">
    <h1>{{ t('资产目录', 'Catalogue') }}</h1>
    <SectorChoice :sector="filter().sector" @choose="go('asset', '', { ...filter(), sector: $event })" />
  </div>
  <section class="card">
    <p v-if="route.query.owner">
      {{ t('所有权人：', 'Owned by ') }}<PartyName :id="route.query.owner" /> · <a :href="link('asset')">{{ t('查看全部', 'Show all') }}</a>
    </p>
    <p v-if="!me" class="muted">{{ t('此处仅列出公开资产，登录后可查看全部。', 'These are the public assets. Sign in to see all.') }}</p>
    <AssetList v-bind="filter()" />
  </section>
</template>
