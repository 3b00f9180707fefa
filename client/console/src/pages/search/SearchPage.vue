<!-- What the search box found. An id leads straight to its page. -->
<script setup lang="ts">
import { reactive } from 'vue';
import { count, link, me, NoticeBar, route, status, t, text, useAttempt, word } from '../../frame';
import OfferLink from '../../shared/listings/OfferLink.vue';
import { useOffers } from '../../shared/listings/offers';
import { addressOf, Search } from './search';

const words = route.id;
const search = reactive(new Search(words));
const offersOf = useOffers(() => search.hits.filter(({ kind }) => kind === 'asset').map(({ id }) => id));
const { busy, failure, attempt } = useAttempt();

async function find() {
  const address = await addressOf(words);
  if (!address) await search.step();
  else if (route.id === words) location.replace(address);
}
attempt(find);
</script>

<template>
  <h1>
    {{ t('搜索', 'Search for ') }}“<bdi translate="no">{{ words }}</bdi
    >”
  </h1>
  <section class="card stack">
    <p class="muted" role="status">
      {{ busy ? t('正在搜索…', 'Searching…') : '' }}
      {{ t(`找到 ${count(search.hits.length)} 条。`, `Found ${count(search.hits.length)}.`) }}
      {{ me ? '' : t('登录后还可搜索非公开的资产。', 'Sign in to include assets that are not public.') }}
      <a :href="link('asset', '', { q: words })">{{ t('在资产目录中筛选', 'Filter in the catalogue') }}</a> ·
      <a :href="link('shop', '', { q: words })">{{ t('只看在售数据', 'Only data for sale') }}</a>
    </p>
    <p v-if="/^\d+$/.test(words) && Number(words) <= Number(status?.height)">
      <a :href="link('record', `block/${words}`)">{{ t('区块', 'Block') }} {{ words }}</a>
    </p>
    <div v-for="hit in search.hits" :key="hit.kind + hit.id" class="row">
      <span class="badge">{{ word(hit.kind) }}</span>
      <a :href="hit.href" :title="hit.id"
        ><bdi translate="no">{{ text(hit.name) || hit.id }}</bdi></a
      >
      <OfferLink :offers="offersOf(hit.id)">{{ t('在售：', 'For sale:') }}</OfferLink>
    </div>
    <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
    <button v-if="search.registers.length" class="button" :disabled="busy" @click="attempt(find)">
      {{ t('继续搜索', 'Search further') }}
    </button>
  </section>
</template>
