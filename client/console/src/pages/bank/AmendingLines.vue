<!-- The lines by which banks have amended their accounts, newest first. -->
<script setup lang="ts">
import { money, PartyName, t, visible, word } from '../../frame';
import type { Row } from '../../shared/accounts/custody';
import SomeOf from '../../shared/lists/SomeOf.vue';

defineProps<{ lines: Row<'bank' | 'currency' | 'line' | 'kind' | 'amount' | 'reason', 'day' | 'strikes'>[] }>();
</script>

<template>
  <section v-if="lines.length" class="card stack">
    <h2>{{ t('调账记录', 'Amendments') }}</h2>
    <SomeOf v-slot="{ shown }" :items="lines">
      <div v-for="one in shown" :key="one.bank + one.line" class="account-line">
        <div class="row">
          <PartyName :id="one.bank" />
          <span class="muted">{{ t(`第 ${one.line} 笔`, `Line ${one.line}`) }}</span>
          <span class="badge"
            >{{ t(word(`AMEND_${one.kind.toUpperCase()}`), one.kind) }} {{ one.day ?? one.strikes }}</span
          >
          <span translate="no">{{ visible(one.reason) }}</span>
        </div>
        <strong class="num">{{ money(one.amount, one.currency) }}</strong>
      </div>
    </SomeOf>
  </section>
</template>
