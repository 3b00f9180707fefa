<script setup lang="ts">
// The licences that can be ordered now.
import { AssetName, type Money, PartyName, date, duration, link, me, money, sectorName, t } from '../../frame';
import PagedList from './PagedList.vue';
import { usePages } from './pages';
import { view } from './view';

interface Listing {
  id: string;
  seller: string;
  sector: string;
  effective_status: string;
  terms: { asset: string; price?: Money; exclusive?: boolean; licence_term_ms: string; valid_until_ms: string };
}

const offers = usePages(
  '/v1/market/listings',
  () => ({ status: 'LISTED', sector: view.sector }),
  (answer: { listings: Listing[] }) => answer.listings.filter((listing) => listing.effective_status === 'LISTED'),
  12,
);
</script>

<template>
  <section class="card" :aria-label="t('当前挂牌', 'On offer now')">
    <div class="page-head">
      <h2>{{ t('当前挂牌', 'On offer now') }}</h2>
      <a :href="link('asset')">{{ t('浏览资产目录', 'Browse the catalogue') }}</a>
    </div>
    <PagedList
      :of="offers"
      :empty="
        me
          ? t('暂无可购买的挂牌。', 'Nothing is on offer.')
          : t('暂无公开挂牌，登录后可查看全部挂牌。', 'There are no public offers. Sign in to see all offers.')
      "
    >
      <ul>
        <li v-for="{ id, seller, sector, terms } in offers.items" :key="id">
          <strong><AssetName :code="terms.asset" /></strong>
          <span class="muted">{{ sectorName(sector) }} · <PartyName :id="seller" /></span>
          <span>
            <strong class="price">{{ terms.price?.currency ? money(terms.price) : t('免费', 'Free') }}</strong> /
            {{ duration(terms.licence_term_ms) }}
            <span v-if="terms.exclusive" class="badge">{{ t('独占', 'exclusive') }}</span>
          </span>
          <span class="muted">
            {{ t('挂牌至', 'Offered until') }} {{ date(terms.valid_until_ms) }} ·
            <a :href="link('desk', 'buy', { asset: terms.asset })">{{ t('购买', 'Buy') }}</a>
          </span>
        </li>
      </ul>
    </PagedList>
  </section>
</template>

<style scoped>
ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(300px, 100%), 1fr));
  gap: 12px;
  margin: 8px 0 0;
  padding: 0;
  list-style: none;
}
li {
  display: grid;
  gap: 4px;
  padding: 14px 16px;
  border: 1px solid var(--line);
  border-radius: 8px;
  overflow-wrap: anywhere;
}
.price {
  font-size: 20px;
}
</style>
