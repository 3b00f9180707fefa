<!-- Whether buyers can get the file, and what the seller must do if they cannot. -->
<script setup lang="ts">
import { computed, onUnmounted } from 'vue';
import { FileDrop, link, LoadState, may, NoticeBar, sizeText, t, useAttempt, useLoad } from '../../../frame';
import ReachState from '../../../shared/downloads/ReachState.vue';
import ActionButtons from '../../../shared/forms/ActionButtons.vue';
import { canDeliver, deliveryActions, loadDelivery } from '../../../shared/selling/delivery';
import { quotaText } from '../../../shared/selling/host';
import { hostReadsText, rawDataText } from '../../../shared/selling/hosting';
import NodeNotice from '../../../shared/selling/NodeNotice.vue';
import { isUnderWay, startUpload, uploads, wrongFileText, type Keeper } from '../../../shared/selling/upload';
import UploadProgress from '../../../shared/selling/UploadProgress.vue';

const RECHECK_MS = 5000;

const { code, content, isProvided, isWithdrawn } = defineProps<{
  code: string;
  content: string;
  isProvided?: boolean;
  isWithdrawn?: boolean;
}>();
const delivery = useLoad(() => loadDelivery(code, content, isProvided));
const found = computed(() => delivery.data);
const held = computed(() => found.value?.storage?.files.find((one) => one.asset === code && one.content === content));
const begun = computed(() => (held.value?.kind === 'unfinished' ? held.value : undefined));
const { failure, attempt } = useAttempt();

// A service needs a moment to start, and to notice a new file.
const mayMend = () => !isWithdrawn && found.value?.keeper && ['down', 'no-file'].includes(found.value.reach.state);
const timer = setInterval(() => mayMend() && !document.hidden && !delivery.loading && delivery.reload(), RECHECK_MS);
onUnmounted(() => clearInterval(timer));

async function store(keeper: Keeper, file: File) {
  // Another file would cost the part that has arrived.
  if (begun.value && Number(begun.value.size) !== file.size) throw new Error(wrongFileText());
  void startUpload(keeper, { asset: code, content, file });
}

function begunText(): string {
  const [part, whole] = [sizeText(Number(begun.value?.received)), sizeText(Number(begun.value?.size))];
  return t(
    `已上传 ${part}，共 ${whole}。重新选择同一文件即可续传。`,
    `${part} of ${whole} have arrived. Choose the same file to continue.`,
  );
}
</script>

<template>
  <section class="card stack" data-test="delivery">
    <h2>{{ t('交付', 'Delivery') }}</h2>
    <UploadProgress :asset="code" />
    <LoadState v-if="!isUnderWay(uploads.get(code))" :of="delivery">
      <template v-if="found">
        <p v-if="isWithdrawn">
          {{ t('该数据已撤回，不再交付。', 'The dataset is withdrawn, so nobody gets the file.') }}
        </p>
        <ReachState v-else :reach="found.reach" :is-provided="isProvided" />
        <NodeNotice v-if="!canDeliver" />
        <template v-else-if="found.keeper">
          <template v-if="!isWithdrawn && found.reach.state === 'no-file'">
            <p v-if="begun">{{ begunText() }}</p>
            <FileDrop
              :label="t('选择登记的文件', 'Choose the registered file')"
              @file="(file) => attempt(async () => found?.keeper && store(found.keeper, file))"
            />
            <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
          </template>
          <template v-if="found.keeper.host">
            <p v-if="!isWithdrawn">{{ hostReadsText() }}</p>
            <p>
              {{ found.storage && quotaText(found.storage) }}
              <a :href="link('products', 'files')">{{ t('代存文件', 'Hosted files') }}</a>
            </p>
          </template>
          <p v-else>
            {{
              t(
                '本机交付文件期间，请保持开机并运行控制台程序；浏览器可以关闭。',
                'This computer delivers while the console program runs. You can close the browser.',
              )
            }}
          </p>
        </template>
        <p v-else-if="found.service">
          {{
            t(
              '贵方的交付服务由另一台电脑或另一位用户运行，文件和样例须由其管理员放入。',
              'Another computer or user runs your delivery service. Its administrator adds files and samples to it.',
            )
          }}
        </p>
        <p v-else-if="found.isRaw">{{ rawDataText() }}</p>
        <p v-else-if="!deliveryActions(code, found).length">
          {{
            t(
              '目前没有机构提供代存。请联系交易中心，或运行贵方自己的交付服务。',
              'Nobody offers hosting now. Ask the exchange, or run a delivery service of your own.',
            )
          }}
        </p>
        <ActionButtons v-if="canDeliver && may('sell')" :actions="deliveryActions(code, found)" />
      </template>
    </LoadState>
  </section>
</template>
