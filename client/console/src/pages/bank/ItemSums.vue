<!-- One table of the reconciliation, in the node's own words. -->
<script setup lang="ts">
import { money, text } from '../../frame';
import { capital } from '../../frame/signing/sentences/marks';
import type { Row } from '../../shared/accounts/custody';

export type Item = Row<'currency' | 'item' | 'label' | 'amount', 'label_zh'>;

defineProps<{ title: string; items: Item[] }>();
const TOTALS = ['owed', 'funds', 'surplus', 'shortfall'];
</script>

<template>
  <section v-if="items.length" class="card">
    <h2>{{ title }}</h2>
    <table class="table">
      <tbody>
        <tr v-for="one in items" :key="one.item" :class="{ total: TOTALS.includes(one.item) }">
          <td>{{ capital(text({ zh: one.label_zh, en: one.label })) }}</td>
          <td class="num">{{ money(one.amount, one.currency) }}</td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.total {
  font-weight: 700;
}
</style>
