<!-- The sample that the owners agreed to show, or why it cannot be shown here. Without one, it shows nothing. -->
<script setup lang="ts">
import { t, useLoad } from '../../frame';
import PortalLinks from '../downloads/PortalLinks.vue';
import { reachesSellers } from '../downloads/seller';
import { loadSample } from './sample';
import SampleTable from './SampleTable.vue';

const { asset, seller, signed } = defineProps<{
  asset: string;
  seller: string;
  /** The ledger says that there is one. An older node never does, so the service is asked anyway. */
  announced?: boolean;
  /** A reviewing office asks in its own name for a sample that is not public yet. */
  signed?: boolean;
}>();
const sample = useLoad(async () => (reachesSellers.value ? loadSample(seller, asset, signed) : undefined));
</script>

<template>
  <section v-if="announced || signed || (sample.data && !sample.error)" class="card" data-test="sample">
    <h2>{{ t('样例数据', 'Sample') }}</h2>
    <template v-if="!reachesSellers">
      <p>{{ t('该数据有样例，但账本节点无法显示。', 'This data has a sample, which a ledger node cannot show.') }}</p>
      <PortalLinks />
    </template>
    <template v-else-if="sample.data">
      <SampleTable :rows="sample.data" />
      <p class="muted">
        {{
          t('样例由卖方选定，经全体所有权人同意。', 'The seller chose this sample, and all owners agreed to show it.')
        }}
      </p>
    </template>
    <p v-else-if="sample.loading" class="muted" role="status" aria-busy="true">{{ t('正在读取…', 'Loading…') }}</p>
    <p v-else class="muted">
      {{
        t(
          '该数据有样例，但暂时无法从交付服务读取。',
          'This data has a sample, but its delivery service does not show it now.',
        )
      }}
    </p>
  </section>
</template>
