<!-- The datasets that an owner is about to entrust again, with their terms. -->
<script setup lang="ts">
import { duration, money, percent, t, text } from '../../frame';
import SomeOf from '../lists/SomeOf.vue';
import type { Provision } from './provision';

defineProps<{ datasets: Provision[] }>();
</script>

<template>
  <SomeOf v-slot="{ shown }" :items="datasets" :step="10">
    <table class="table">
      <thead>
        <tr>
          <th>{{ t('数据', 'Dataset') }}</th>
          <th>{{ t('平台公司', 'Platform company') }}</th>
          <th>{{ t('分成', 'Share') }}</th>
          <th>{{ t('最低售价', 'Lowest price') }}</th>
          <th>{{ t('期限', 'Term') }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ asset, title, entrusting } in shown" :key="asset">
          <td translate="no">{{ text(title) }}</td>
          <template v-if="entrusting">
            <td translate="no">{{ text(entrusting.successor_name ?? entrusting.platform_name) }}</td>
            <td>{{ percent(entrusting.basis_points) }}</td>
            <td>{{ entrusting.price_min ? money(entrusting.price_min) : '–' }}</td>
            <td>{{ duration(entrusting.term_ms) }}</td>
          </template>
        </tr>
      </tbody>
    </table>
  </SomeOf>
</template>
