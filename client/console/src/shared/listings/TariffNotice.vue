<!-- What the exchange keeps of each sale, for a seller who sets a price. Without a tariff, it shows nothing. -->
<script setup lang="ts">
import { computed } from 'vue';
import { money, PartyName, percent, t, useLoad, type Money } from '../../frame';
import { loadTariffs } from './tariff';

const {
  price = undefined,
  exchange = '',
  calls,
} = defineProps<{ price?: Money; exchange?: string; calls?: boolean }>();
const tariffs = useLoad(loadTariffs);
const fees = computed(() =>
  Object.entries(tariffs.data ?? {})
    .map(([id, tariff]) => ({ id, fee: tariff?.[calls ? 'calls' : 'files'] ?? 0 }))
    .filter(({ id, fee }) => fee > 0 && (!exchange || id === exchange)),
);

function feeText(fee: number): string {
  const share = percent(fee);
  if (!price) return t(`按每笔成交额的 ${share} 收取服务费。`, ` keeps ${share} of each sale as its fee.`);
  const part = (BigInt(price.amount) * BigInt(fee) + 5_000n) / 10_000n;
  const [kept, rest] = [money(part, price.currency), money(BigInt(price.amount) - part, price.currency)];
  return t(
    `按每笔成交额的 ${share} 收取服务费，即 ${kept}；扣除后为 ${rest}。`,
    ` keeps ${share} of each sale, which is ${kept}. That leaves ${rest}.`,
  );
}
</script>

<template>
  <div v-if="fees.length" data-test="tariff">
    <p v-for="{ id, fee } in fees" :key="id" class="ui-hint"><PartyName :id="id" />{{ feeText(fee) }}</p>
  </div>
</template>
