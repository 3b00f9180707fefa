<!-- Whether buyers can get the file, and what the seller must do if they cannot. -->
<script setup lang="ts">
import { computed, onUnmounted, watch } from 'vue';
import { FileDrop, LoadState, NoticeBar, t, useLoad } from '../../frame';
import ActionButtons from '../forms/ActionButtons.vue';
import { action, primary } from '../forms/form';
import { addressField, canDeliver, isLoopback, loadDelivery, loadPublication, type Service } from './delivery';
import NodeNotice from './NodeNotice.vue';

const RECHECK_MS = 5000;

const { code, content, storedPart } = defineProps<{ code: string; content: string; storedPart?: number }>();
const emit = defineEmits<{ file: [File] }>();
const delivery = useLoad(() => loadDelivery(code, content));
const isStoring = computed(() => storedPart !== undefined);
watch(isStoring, () => isStoring.value || delivery.reload());
const timer = setInterval(() => delivery.data?.state === 'down' && !delivery.loading && delivery.reload(), RECHECK_MS);
onUnmounted(() => clearInterval(timer));

const setUp = () =>
  primary(t('由本机交付', 'Deliver from this computer'), async () => {
    const publication = await loadPublication();
    return { fields: [{ ...addressField(), wide: true }], operations: ({ address }) => publication(address) };
  });

const move = ({ tls_key }: Service) =>
  action(t('更改地址', 'Change the address'), () => ({
    fields: [{ ...addressField(), optional: false, wide: true }],
    operations: ({ address }) => [{ publish_service: { address, tls_key } }],
  }));

const headline = () =>
  ({
    none: t('买方目前无法下载', 'Buyers cannot download yet'),
    unknown: t('交付服务已公布', 'A delivery service is published'),
    down: t('交付服务暂无应答', 'Your delivery service does not answer'),
    'no-file': t('交付服务没有该文件', 'Your delivery service lacks this file'),
    ready: t('文件已可交付', 'The file is ready for buyers'),
  })[delivery.data?.state ?? 'none'];
const tone = () => ({ ready: 'good', unknown: 'info', none: 'warn', down: 'warn', 'no-file': 'warn' }) as const;
</script>

<template>
  <section class="card stack" data-test="delivery">
    <h2>{{ t('交付', 'Delivery') }}</h2>
    <label v-if="isStoring">
      {{ t('正在将文件存入本机的交付服务…', 'Handing the file to this computer’s delivery service…') }}
      <progress :value="storedPart" />
    </label>
    <LoadState v-else :of="delivery">
      <template v-if="delivery.data">
        <NoticeBar :kind="tone()[delivery.data.state]" :title="headline()" />
        <NodeNotice v-if="!canDeliver" />
        <ActionButtons v-else-if="!delivery.data.service" :actions="[setUp()]" />
        <template v-else-if="delivery.data.isHere">
          <FileDrop
            v-if="delivery.data.state === 'no-file'"
            :label="t('选择登记的文件', 'Choose the registered file')"
            @file="emit('file', $event)"
          />
          <p>
            {{
              t(
                '本机交付文件期间，请保持开机并运行控制台程序；浏览器可以关闭。',
                'This computer delivers while the console program runs. You can close the browser.',
              )
            }}
          </p>
          <p v-if="isLoopback(delivery.data.service.address)">
            <strong>{{ t('目前只有本机上的买方能够连接。', 'Only buyers on this computer can connect.') }}</strong>
          </p>
          <p v-else class="code">{{ delivery.data.service.address }}</p>
          <ActionButtons :actions="[move(delivery.data.service)]" />
        </template>
        <p v-else>
          {{
            t(
              '贵方的交付服务由另一台电脑或另一位用户运行，文件和样例须由其管理员放入。',
              'Another computer or user runs your delivery service. Its administrator adds files and samples to it.',
            )
          }}
          <span class="code">{{ delivery.data.service.address }}</span>
        </p>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
progress {
  width: 100%;
}
</style>
