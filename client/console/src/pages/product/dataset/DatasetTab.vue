<!-- Data without a price, as a visitor, an applicant, another office or a platform sees it. -->
<script setup lang="ts">
import { computed } from 'vue';
import {
  date,
  explain,
  formatName,
  NoticeBar,
  sectorName,
  sizeText,
  t,
  text,
  updatesText,
  visible,
} from '../../../frame';
import InspectionCard from '../../../shared/inspection/InspectionCard.vue';
import { linesOf, type Provision } from '../../../shared/provision/provision';
import ProvisionFacts from '../../../shared/provision/ProvisionFacts.vue';
import ProductLead from '../ProductLead.vue';
import AccessCard from './AccessCard.vue';
import EntrustedCard from './EntrustedCard.vue';
import FileCheck from './FileCheck.vue';
import FirstRows from './FirstRows.vue';
import OpenCard from './OpenCard.vue';
import ProvidedEditions from './ProvidedEditions.vue';
import { inspectionsIn } from '../../../shared/inspection/signed';

const { provision } = defineProps<{ provision: Provision }>();
const isOpen = computed(() => provision.way === 'open');
const file = computed(() =>
  [
    visible(provision.file_name) || formatName(provision.media_type),
    Number(provision.size) && sizeText(Number(provision.size)),
  ]
    .filter(Boolean)
    .join(' · '),
);
const inspections = computed(() => inspectionsIn(provision));
</script>

<template>
  <ProductLead :description="text(provision.description)" />
  <div class="split">
    <div class="stack side">
      <NoticeBar
        v-if="!provision.obtainable"
        kind="warn"
        :title="t('目前无法获取该数据', 'This data cannot be obtained now')"
        >{{ explain(provision.state) }}</NoticeBar
      >
      <EntrustedCard v-if="provision.entrusting" :provision="provision" />
      <AccessCard v-else-if="!isOpen" :provision="provision" />
      <template v-else-if="provision.obtainable">
        <OpenCard :provision="provision" />
        <FileCheck :asset="provision.asset" />
      </template>
    </div>
    <div class="stack">
      <FirstRows v-if="provision.obtainable && provision.edition_path" :path="provision.edition_path" />
      <section class="card stack">
        <h2>{{ t('数据说明', 'About the data') }}</h2>
        <dl class="facts">
          <dt>{{ t('提供方', 'Provider') }}</dt>
          <dd translate="no">{{ text(provision.provider_name) }}</dd>
          <ProvisionFacts :of="{ ...provision, conditions: linesOf(provision.conditions) }" />
          <dt>{{ t('所属行业', 'Sector') }}</dt>
          <dd>{{ sectorName(provision.sector) }}</dd>
          <dt>{{ t('文件', 'File') }}</dt>
          <dd translate="no">{{ file }}</dd>
          <dt>{{ t('更新日期', 'Last changed') }}</dt>
          <dd>{{ date(provision.modified_ms) }}</dd>
          <template v-if="provision.frequency !== 'once'">
            <dt>{{ t('更新频率', 'Frequency') }}</dt>
            <dd>{{ updatesText(provision.frequency === 'irregular' ? '' : provision.frequency) }}</dd>
          </template>
        </dl>
      </section>
      <InspectionCard v-if="inspections" :inspections="inspections" is-provided />
      <ProvidedEditions
        v-if="provision.obtainable && provision.edition > 1 && (isOpen || provision.grant)"
        :provision="provision"
      />
    </div>
  </div>
</template>

<style scoped>
@media (min-width: 901px) {
  .side {
    order: 1;
  }
}
</style>
