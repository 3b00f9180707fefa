<!-- The other party and the terms of one entrusted dataset. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { date, money, PartyName, percent, t } from '../../../frame';

defineProps<{ party: string; terms: api.Entrusting }>();
</script>

<template>
  <p class="ui-facts">
    <PartyName :id="party" />
    <span>{{ t('提供方分成', 'Owner’s share') }} {{ percent(terms.basis_points) }}</span>
    <span v-if="terms.price_min">{{ t('最低售价', 'Lowest price') }} {{ money(terms.price_min) }}</span>
    <span v-if="terms.until_ms && terms.status === 'entrusted'"
      >{{ t('期限至', 'Until') }} {{ date(terms.until_ms) }}</span
    >
  </p>
</template>
