<!-- The sample that a seller's delivery service shows to anybody. Without one, it shows nothing. -->
<script setup lang="ts">
import { t, useLoad } from '../../frame';
import { reachesSellers } from '../../shared/downloads/seller';
import { loadSample } from '../../shared/samples/sample';
import SampleTable from '../../shared/samples/SampleTable.vue';

const { asset, seller } = defineProps<{ asset: string; seller: string }>();
const sample = useLoad(async () => (reachesSellers.value ? loadSample(seller, asset) : undefined));
</script>

<template>
  <section v-if="sample.data && !sample.error" class="card" data-test="sample">
    <h2>{{ t('样例数据', 'Sample') }}</h2>
    <SampleTable :rows="sample.data" />
    <p class="muted">
      {{
        t(
          '样例由卖方选定，经全体所有权人同意，来自卖方自己的交付服务。',
          'The seller chose this sample, and all owners agreed to show it. It comes from the seller’s own service.',
        )
      }}
    </p>
  </section>
</template>
