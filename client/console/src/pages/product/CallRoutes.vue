<!-- What a buyer of calls can ask for. The ledger has the routes, and the seller's service has their parameters. -->
<script setup lang="ts">
import { computed } from 'vue';
import { t, useLoad, visible } from '../../frame';
import { limitWords } from '../../shared/calls/limit';
import { reachesSellers } from '../../shared/downloads/seller';
import { myId, type Listing } from '../../shared/records/records';
import { loadGuides } from './route-guides';
import RouteParameters from './RouteParameters.vue';

const { listing } = defineProps<{ listing: Listing }>();
const guides = useLoad(async () => (reachesSellers.value ? loadGuides(listing) : undefined));
const routes = computed(() =>
  listing.calls?.routes.map((route) => ({ ...route, guide: guides.data?.get(route.name) })),
);
const options = computed(() => ['--as', myId() || 'ORGANISATION', ...limitWords(listing)].join(' '));
</script>

<template>
  <section class="card stack" data-test="routes">
    <h2>{{ t('可调用的接口', 'What you can call') }}</h2>
    <p class="muted">
      {{
        t(
          '数据留在卖方，买方逐次调用取得结果，不下载文件。',
          'The data stays with the seller. You get an answer to each call, and no file.',
        )
      }}
    </p>
    <div v-for="{ name, method, about, guide } in routes" :key="name" class="route">
      <h3 class="code">{{ method }} {{ name }}</h3>
      <p v-if="about" translate="no">{{ visible(about) }}</p>
      <p v-if="guide?.description" class="muted" translate="no">{{ guide.description }}</p>
      <p v-else-if="!about" class="muted">{{ t('卖方未提供说明。', 'The seller has given no description.') }}</p>
      <template v-if="guide">
        <RouteParameters v-if="guide.parameters.length" :parameters="guide.parameters" />
        <p class="muted">{{ t('调用示例', 'Example call') }}</p>
        <p class="code example" translate="no">sanquan call {{ listing.id }} {{ guide.call }} {{ options }}</p>
      </template>
    </div>
    <p v-if="guides.data?.size" class="muted">
      {{
        t(
          '参数和示例来自卖方自己的交付服务，未记入账本。',
          'The parameters and examples come from the seller’s own service, and are not on the ledger.',
        )
      }}
    </p>
    <p v-else-if="!reachesSellers" class="muted">
      {{ t('查看参数的命令：', 'This command shows the parameters:') }}
      <span class="code">sanquan call {{ listing.id }} --as {{ myId() || 'ORGANISATION' }}</span>
    </p>
    <p v-else-if="!guides.loading" class="muted">
      {{ t('卖方的交付服务未提供接口参数。', 'The seller’s service did not tell the parameters.') }}
    </p>
  </section>
</template>

<style scoped>
.route {
  padding-top: 16px;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
h3 {
  font-size: 15px;
}
.example {
  padding: 8px 10px;
  border-radius: 6px;
  background: var(--wash);
  user-select: all;
}
</style>
