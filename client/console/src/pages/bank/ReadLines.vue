<!-- The lines of a statement as they were read, with what each is booked as. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { count, money, PartyName, t, visible } from '../../frame';
import { lineKindName } from '../../frame/custody';
import SomeOf from '../../shared/lists/SomeOf.vue';
import type { Line } from './lines';

export type ReadLine = Line & { row: number; balance: string; kind: string; member?: string };

const { lines } = defineProps<{ lines: ReadLine[]; currency: string }>();
const TONES: Record<string, string> = { deposit: 'good', waiting: 'warn' };
const only = ref('');
const counts = computed(() => {
  const byKind = new Map([['', lines.length]]);
  for (const { kind } of lines) byKind.set(kind, (byKind.get(kind) ?? 0) + 1);
  return byKind;
});
const chosen = computed(() => lines.filter(({ kind }) => !only.value || kind === only.value));
const nameOf = (kind: string) =>
  ({ '': t('全部', 'All'), earlier: t('此前已记账', 'Booked before'), returned: lineKindName('LINE_PAYOUT_RETURNED') })[
    kind
  ] ?? lineKindName(`LINE_${kind.toUpperCase()}`);
</script>

<template>
  <div class="chips">
    <button
      v-for="[kind, number] in counts"
      :key="kind"
      type="button"
      :aria-pressed="kind === only"
      @click="only = kind"
    >
      {{ nameOf(kind) }} {{ count(number) }}
    </button>
  </div>
  <SomeOf v-slot="{ shown }" :items="chosen" :step="100">
    <div class="scroll" tabindex="0">
      <table class="table">
        <thead>
          <tr>
            <th class="num">{{ t('行', 'Row') }}</th>
            <th class="num">{{ t('日期', 'Day') }}</th>
            <th>{{ t('对方及附言', 'Other party and remark') }}</th>
            <th class="num">{{ t('金额', 'Amount') }}</th>
            <th class="num">{{ t('余额', 'Balance') }}</th>
            <th>{{ t('识别结果', 'Read as') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(line, index) in shown" :key="index">
            <td class="num">{{ line.row }}</td>
            <td class="num">{{ line.day }}</td>
            <td translate="no">
              {{ visible(line.name ?? '') }} <span class="code">{{ visible(line.account ?? '') }}</span>
              <div class="muted">{{ visible(line.text ?? '') }}</div>
            </td>
            <td class="num">{{ money(line.amount, currency) }}</td>
            <td class="num">{{ money(line.balance, currency) }}</td>
            <td>
              <div class="row">
                <span class="badge" :class="TONES[line.kind]">{{ nameOf(line.kind) }}</span>
                <PartyName v-if="line.member" :id="line.member" />
              </div>
              <div class="muted">{{ line.why }}</div>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </SomeOf>
</template>
