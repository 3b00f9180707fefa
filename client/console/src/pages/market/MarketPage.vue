<script setup lang="ts">
// The market of one day, from its totals down to each trade. Visitors see only public offers and assets.
import { ElButton } from 'element-plus';
import { computed, ref } from 'vue';
import { askSignIn, me, t } from '../../frame';
import AssetList from '../asset/AssetList.vue';
import AlertList from './AlertList.vue';
import MarketReport from './MarketReport.vue';
import OfferList from './OfferList.vue';
import SectorChoice from './SectorChoice.vue';
import TradeList from './TradeList.vue';
import { day, show, view } from './view';

const isSupervisor = computed(() =>
  me.value?.roles.some((role) => /^(auditor|informatisation-authority|sector-authority)\b/.test(role)),
);
// The figures hold still while somebody reads them, and an open page costs the node no reports.
const refreshes = ref(0);

function pick(event: Event): void {
  const input = event.target as HTMLInputElement;
  if (input.value && input.validity.valid) show({ day: input.value });
}
</script>

<template>
  <div class="page-head">
    <h1>{{ t('市场', 'Market') }}</h1>
    <div class="row">
      <SectorChoice :sector="view.sector" @choose="show({ sector: $event })" />
      <template v-if="me">
        <input
          type="date"
          class="button"
          min="2000-01-01"
          :value="day()"
          :aria-label="t('日期', 'Day')"
          @change="pick"
        />
        <span class="no-print">
          <ElButton :type="view.day ? 'default' : 'primary'" :aria-pressed="!view.day" @click="show({ day: '' })">{{
            t('今天', 'Today')
          }}</ElButton>
          <ElButton :type="day() ? 'default' : 'primary'" :aria-pressed="!day()" @click="show({ day: 'all' })">{{
            t('全部日期', 'All time')
          }}</ElButton>
          <ElButton @click="refreshes++">{{ t('刷新', 'Refresh') }}</ElButton>
        </span>
      </template>
    </div>
  </div>
  <template v-if="me">
    <div :key="refreshes" :class="{ supervised: isSupervisor }">
      <div><MarketReport /></div>
      <AlertList v-if="isSupervisor" />
    </div>
    <TradeList :key="`trades ${refreshes}`" />
  </template>
  <div v-else class="card page-head">
    <span>{{
      t(
        '公开资产及其挂牌无需登录即可查看。成交数据仅对交易各方和监管部门可见。',
        'Everybody can see public assets and their offers. Trades are shown only to their parties and to supervisors.',
      )
    }}</span>
    <ElButton type="primary" @click="askSignIn()">{{ t('登录查看成交', 'Sign in to see trades') }}</ElButton>
  </div>
  <OfferList :key="`offers ${refreshes}`" />
  <section v-if="!me" class="card" :aria-label="t('公开资产', 'Public assets')">
    <h2>{{ t('公开资产', 'Public assets') }}</h2>
    <AssetList :filter="{ sector: view.sector }" />
  </section>
</template>

<style scoped>
.supervised {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 16px;
}
.supervised > * {
  margin: 0;
}
@media (min-width: 1000px) {
  .supervised {
    grid-template-columns: minmax(0, 1fr) 340px;
  }
}
</style>
