<!-- What the platform can do with data that was entrusted to it. -->
<script setup lang="ts">
import { link, may, t } from '../../../frame';
import DownloadButton from '../../../shared/downloads/DownloadButton.vue';
import NoForwarder from '../../../shared/downloads/NoForwarder.vue';
import { reachesSellers } from '../../../shared/downloads/seller';
import type { Provision } from '../../../shared/provision/provision';
import { confirmReceipt, sourceOf } from './sources';

defineProps<{ provision: Provision }>();
</script>

<template>
  <section class="card stack" data-test="access">
    <h2>{{ provision.held ? t('已授权贵方运营', 'Entrusted to you') : t('授权运营', 'Entrusted data') }}</h2>
    <p>
      {{
        t(
          '原始文件仅供平台公司开发产品，买方无法取得。',
          'Only the platform gets the raw file, to make products from it. Buyers never do.',
        )
      }}
    </p>
    <template v-if="provision.held">
      <NoForwarder v-if="!reachesSellers" />
      <DownloadButton
        v-else-if="provision.obtainable"
        :id="`${provision.asset}/${provision.edition}`"
        :source="sourceOf(provision)"
        @saved="confirmReceipt(provision)"
      />
      <p v-if="may('sell')">
        <a class="button primary" :href="link('products', 'make', { from: provision.asset })">{{
          t('开发产品', 'Make a product')
        }}</a>
      </p>
    </template>
  </section>
</template>
