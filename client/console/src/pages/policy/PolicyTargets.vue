<!-- The policy's targets against the ledger: the report `targets`. -->
<script setup lang="ts">
import { count, dateTime, language, LoadState, t, useLoad } from '../../frame';
import { loadTargets } from '../../shared/figures/figures';
import { rowsOf } from '../../shared/records/tables';
import ProvidedFigures from './ProvidedFigures.vue';

interface Target {
  measure: string;
  name: string;
  name_zh?: string;
  reached?: string;
  target?: string;
  met?: string;
}

const report = useLoad(() => loadTargets({ lang: language.value }));
const stuck = () => rowsOf<{ excluded: string }>(report.data, 'repeats').filter((row) => row.excluded === 'yes').length;
</script>

<template>
  <LoadState :of="report">
    <div class="stats">
      <div
        v-for="row in rowsOf<Target>(report.data, 'targets')"
        :key="row.measure"
        class="stat"
        :data-test="row.measure"
      >
        <span>{{ row.name_zh ?? row.name }}</span>
        <strong
          >{{ row.reached }} <small v-if="row.target" class="muted">/ {{ count(row.target) }}</small></strong
        >
        <div v-if="row.target" class="row">
          <progress
            :value="parseFloat(row.reached ?? '0')"
            :max="parseFloat(row.target)"
            :aria-label="row.name_zh ?? row.name"
          />
          <span class="badge" :class="row.met === 'yes' ? 'good' : 'warn'">{{
            row.met === 'yes' ? t('已达标', 'Met') : t('未达标', 'Not met')
          }}</span>
        </div>
      </div>
    </div>
    <ProvidedFigures :report="report.data" />
    <p v-if="stuck()">
      {{
        t(
          `${stuck()} 个系列的版次内容重复，不计入实时采集。`,
          `Series that repeat their bytes, and do not count as real-time: ${stuck()}.`,
        )
      }}
    </p>
    <p class="muted">
      {{ t('截至账本序号', 'As of height') }} {{ count(report.data?.height) }} · {{ dateTime(report.data?.time_ms) }}
    </p>
  </LoadState>
</template>

<style scoped>
.stat {
  display: grid;
  grid-template-rows: 1fr auto auto;
}
small {
  font-size: 15px;
  font-weight: 400;
}
progress {
  flex: 1;
  width: 3em;
  accent-color: var(--brand);
}
</style>
