<!-- The booked lines that a person must assign or return. -->
<script setup lang="ts">
import { LoadState, money, PartyName, t, useLoad, visible } from '../../frame';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ItemList from '../../shared/lists/ItemList.vue';
import { runJob } from './jobs';
import { assignLine, returnLine, splitLine, type Line } from './lines';

const { currency } = defineProps<{ currency: string }>();
const waiting = useLoad(() => runJob<{ lines: Line[] }>('waiting', currency));
const actionsOf = (line: Line) => [
  assignLine(currency, line),
  ...(line.amount.startsWith('-') ? [] : [returnLine(currency, line)]),
  splitLine(currency, line.number),
];
</script>

<template>
  <LoadState :of="waiting">
    <div>
      <ItemList v-slot="{ item }" :items="waiting.data?.lines ?? []" :empty="t('没有待处理的流水。', 'No line waits.')">
        <div>
          <h2 v-if="item.name" translate="no">{{ visible(item.name) }}</h2>
          <p class="ui-facts">
            <span>{{ t(`第 ${item.number} 笔`, `Line ${item.number}`) }}</span>
            <span>{{ item.day }}</span>
            <span v-if="item.account" class="code">{{ visible(item.account) }}</span>
            <span v-if="item.text" translate="no">{{ visible(item.text) }}</span>
          </p>
          <p>{{ item.why }}</p>
          <p v-if="item.suggested">{{ t('可能属于：', 'It may belong to ') }}<PartyName :id="item.suggested" /></p>
        </div>
        <strong class="ui-price">{{ money(item.amount, currency) }}</strong>
        <ActionButtons :key="item.number" :actions="actionsOf(item)" />
      </ItemList>
    </div>
  </LoadState>
</template>
