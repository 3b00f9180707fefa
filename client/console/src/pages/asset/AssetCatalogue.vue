<script setup lang="ts">
// The assets that the reader may see, by sector and owner.
import { PartyName, go, link, me, route, t, text, word } from '../../frame';
import PagedList from '../market/PagedList.vue';
import SectorChoice from '../market/SectorChoice.vue';
import { usePages } from '../market/pages';
import OwnerList from './OwnerList.vue';
import type { AssetEntry } from './answers';
import { toneOf } from './tone';

const filter = () => ({ sector: route.query.sector ?? '', owner: route.query.owner ?? '' });
const assets = usePages('/v1/assets', filter, (answer: { assets: Required<AssetEntry>[] }) => answer.assets, 20);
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
    <PagedList :of="assets" :empty="t('没有符合条件的资产。', 'No assets match.')">
      <div class="scroll">
        <table class="table">
          <thead>
            <tr>
              <th>{{ t('资产', 'Asset') }}</th>
              <th>{{ t('所有权人', 'Owners') }}</th>
              <th>{{ t('状态', 'State') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="{ code, title, asset, effective_status } in assets.items" :key="code">
              <td><a :href="link('asset', code)">{{ text(title) || code }}</a><div class="mono muted">{{ code }}</div></td>
              <td><OwnerList :owners="asset.owners" /></td>
              <td><span class="badge" :class="toneOf(effective_status)">{{ word(effective_status) }}</span></td>
            </tr>
          </tbody>
        </table>
      </div>
    </PagedList>
  </section>
</template>
