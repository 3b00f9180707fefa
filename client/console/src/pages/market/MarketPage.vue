<!-- The market of any period, from its totals down to each trade. -->
<script setup lang="ts">
import { ref } from 'vue';
import { askSignIn, link, me, t } from '../../frame';
import { isSupervisor } from '../../frame/roles';
import { periodAddress, periodText, today } from '../../shared/figures/period';
import PeriodChoice from '../../shared/figures/PeriodChoice.vue';
import SectorChoice from '../../shared/lists/SectorChoice.vue';
import MarketReport from './MarketReport.vue';
import TradeList from './TradeList.vue';
import { period, show, view } from './view';

// The figures hold still while somebody reads them, and an open page costs the node no reports.
const refreshes = ref(0);
</script>

<template>
  <div class="page-head">
    <div>
      <p v-if="me" class="eyebrow">{{ periodText(period()) }}</p>
      <h1>{{ t('市场行情', 'Market') }}</h1>
    </div>
    <div v-if="me" class="row no-print">
      <button class="button" @click="refreshes++">{{ t('刷新', 'Refresh') }}</button>
      <a
        v-if="isSupervisor"
        class="button"
        :href="link('report', '', { month: (period().to || today()).slice(0, 7) })"
        >{{ t('查看月报', 'Monthly report') }}</a
      >
    </div>
  </div>
  <template v-if="me">
    <div class="page-head">
      <PeriodChoice :period="period()" @choose="show(periodAddress($event))" />
      <SectorChoice :sector="view.sector" @choose="show({ sector: $event })" />
    </div>
    <MarketReport :key="refreshes" />
    <TradeList :key="`trades ${refreshes}`" />
  </template>
  <div v-else class="card empty stack">
    <p>{{ t('成交数据仅对交易各方和监管部门可见。', 'Trades are shown only to their parties and to supervisors.') }}</p>
    <p>
      <button class="button primary" @click="askSignIn()">{{ t('登录查看成交', 'Sign in to see trades') }}</button>
    </p>
    <p>
      <a :href="link('shop')">{{ t('浏览在售数据', 'See what is on offer') }}</a>
    </p>
  </div>
</template>
