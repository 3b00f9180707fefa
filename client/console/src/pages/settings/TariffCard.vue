<!-- The exchange's own tariff, and the form that publishes another. -->
<script setup lang="ts">
import { tariffOperation } from '@sanquan/client';
import { computed } from 'vue';
import { LoadState, may, percent, t, useLoad } from '../../frame';
import { loadTariffs } from '../../frame/tariffs';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { action, basisPoints, type Field } from '../../shared/forms/form';
import { myId } from '../../shared/records/records';

const FEE_MAX = 5_000;
const tariffs = useLoad(loadTariffs);
const own = computed(() => tariffs.data?.[myId()]);
const feeIn = (answer: string) => basisPoints(answer.normalize('NFKC').replace(/%$/, ''));

const feeField = (name: 'files' | 'calls', label: string): Field => ({
  name,
  label,
  kind: 'number',
  initial: own.value && String(own.value[name] / 100),
  check: (answer) =>
    !(feeIn(answer) <= FEE_MAX) &&
    t('请输入 0 至 50 的数，最多两位小数。', 'Enter a number from 0 to 50, with at most two decimals.'),
});

const publish = computed(() =>
  action(t('公布收费标准', 'Publish a tariff'), () => ({
    fields: [
      feeField('files', t('数据文件费率（%）', 'Fee for files (%)')),
      feeField('calls', t('接口调用费率（%）', 'Fee for calls (%)')),
    ],
    operations: ({ files, calls }) => [tariffOperation({ files: feeIn(files), calls: feeIn(calls) })],
  })),
);
</script>

<template>
  <section class="card stack" data-test="own-tariff">
    <h2>{{ t('收费标准', 'Your tariff') }}</h2>
    <LoadState :of="tariffs">
      <p v-if="own">
        {{
          t(
            `新挂牌的服务费：数据文件 ${percent(own.files)}，接口调用 ${percent(own.calls)}。低于该标准的挂牌会在审核时提示。`,
            `New listings pay you ${percent(own.files)} for files and ${percent(own.calls)} for calls. Your inbox flags a listing that offers less.`,
          )
        }}
      </p>
      <p v-else>
        {{
          t(
            '尚未公布收费标准，新挂牌默认不向贵方支付服务费。',
            'You have published none, so new listings pay you nothing by default.',
          )
        }}
      </p>
      <ActionButtons v-if="may('administer')" :actions="[publish]" />
    </LoadState>
  </section>
</template>
