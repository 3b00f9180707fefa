<script setup lang="ts">
// The assets that the reader may see, found by words and narrowed by filters with counts.
import { computed, ref, watchEffect } from 'vue';
import { count, formatName, go, link, me, partyName, route, sectorName, t, visible, word } from '../../frame';
import { isParty } from '../../frame/fields';
import AssetList from './AssetList.vue';

const VALUES_SHOWN = 6;
// A seller's own catalogue bears its id.
const catalogueName = (name: string) => (isParty('owner', name) ? partyName(name) : visible(name));
const FILTERS: Record<string, [zh: string, en: string, show: (value: string) => string]> = {
  for_sale: ['在售', 'For sale', () => t('在售', 'For sale')],
  sector: ['行业', 'Sector', sectorName],
  owner: ['所有权人', 'Owner', partyName],
  publisher: ['发布单位', 'Publisher', visible],
  access: ['开放程度', 'Access', word],
  license: ['许可协议', 'Licence', visible],
  format: ['数据格式', 'Format', formatName],
  catalogue: ['所属目录', 'Catalogue', catalogueName],
};

const filter = computed(() =>
  Object.fromEntries(Object.entries(route.query).filter(([name]) => name === 'q' || Object.hasOwn(FILTERS, name))),
);
// A new object at each rendering would make the list read again, and its answer would render this page again.
const asked = computed(() => ({ ...filter.value, facets: true }));
const list = ref<InstanceType<typeof AssetList>>();
const counts = computed(() => list.value?.load.data?.answer);
const valuesOf = (name: string) => counts.value?.facets?.[name]?.filter(({ value }) => value) ?? [];
const narrowed = (name: string, value: string) => link('asset', '', { ...filter.value, [name]: value });
const [words, unfolded] = [ref(''), ref('')];
watchEffect(() => (words.value = route.query.q ?? ''));
</script>

<template>
  <div class="page-head">
    <h1>{{ t('资产目录', 'Catalogue') }}</h1>
    <form class="row" @submit.prevent="go('asset', '', { ...filter, q: words })">
      <input
        v-model.trim="words"
        class="input"
        :aria-label="t('搜索目录', 'Search the catalogue')"
        :placeholder="t('名称、关键词或描述', 'Title, keyword or description')"
      />
      <button class="button primary">{{ t('查找', 'Find') }}</button>
    </form>
  </div>
  <div class="row catalogue">
    <section class="card found">
      <p class="row">
        <strong v-if="counts?.total" role="status">{{
          t(`共 ${count(counts.total)} 项`, `${count(counts.total)} found`)
        }}</strong>
        <a
          v-for="(value, name) in filter"
          :key="name"
          class="badge"
          translate="no"
          :href="narrowed(String(name), '')"
          :title="t('取消此条件', 'Remove this filter')"
        >
          {{ (FILTERS[name]?.[2] ?? visible)(value) }} ✕
        </a>
      </p>
      <p v-if="!me" class="muted">
        {{ t('此处仅列出公开资产，登录后可查看全部。', 'These are the public assets. Sign in to see all.') }}
      </p>
      <AssetList ref="list" :filter="asked" />
    </section>
    <aside v-if="counts?.total" class="card stack" :aria-label="t('筛选', 'Filters')">
      <a v-if="!filter.for_sale" :href="narrowed('for_sale', 'true')">{{ t('只看在售数据', 'Only data for sale') }}</a>
      <template v-for="([zh, en, show], name) in FILTERS" :key="name">
        <section v-if="valuesOf(name).length">
          <h3>{{ t(zh, en) }}</h3>
          <a
            v-for="one in valuesOf(name).slice(0, unfolded === name ? undefined : VALUES_SHOWN)"
            :key="one.value"
            :href="narrowed(name, one.value)"
          >
            <span :translate="name === 'sector' || name === 'access' ? undefined : 'no'">{{ show(one.value) }}</span>
            <span class="num muted">{{ count(one.count) }}</span>
          </a>
          <button
            v-if="unfolded !== name && valuesOf(name).length > VALUES_SHOWN"
            class="button"
            @click="unfolded = name"
          >
            {{ t('更多', 'More') }}
          </button>
        </section>
      </template>
    </aside>
  </div>
</template>

<style scoped>
form {
  flex: 0 1 440px;
}
.input {
  flex: 1;
}
.catalogue {
  align-items: start;
  gap: 16px;
}
.found {
  flex: 100 1 560px;
}
.badge {
  white-space: normal;
  text-decoration: none;
}
aside {
  flex: 1 1 290px;
  font-size: 14px;
}
aside a {
  display: flex;
  justify-content: space-between;
  gap: 12px;
  padding-block: 2px;
  text-decoration: none;
  overflow-wrap: anywhere;
}
aside a:hover {
  background: var(--wash);
}
</style>
