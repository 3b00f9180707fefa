<!-- The scores of the newest quality report in force. Only members may read one. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { date, findRow, getAll, LoadState, me, PartyName, Problem, t, text, useLoad, word } from '../../frame';

const FORM = 'quality-report';
const { asset } = defineProps<{ asset: string }>();
const report = useLoad(async () => {
  if (!me.value) return null;
  const query = { subject: `asset/${asset}`, form: FORM, status: 'IN_FORCE' };
  // Rules version 1 has no forms.
  const found = await getAll('/v1/statements', (page: api.StatementPage) => page.statements, query).catch((error) =>
    error instanceof Problem && error.status === 404 ? [] : Promise.reject(error),
  );
  return found.map(({ statement }) => statement).sort((a, b) => Number(b.made_ms) - Number(a.made_ms))[0] ?? null;
});
const titleOf = (name: string) =>
  text(findRow('form', FORM)?.form?.fields.find((field) => field.name === name)?.title) || word(name);
</script>

<template>
  <section v-if="report.data || report.error" class="card">
    <h2>{{ t('质量评价', 'Quality report') }}</h2>
    <LoadState :of="report">
      <template v-if="report.data">
        <div v-for="{ name, value } in report.data.terms.values" :key="name" class="score">
          <span>{{ titleOf(name) }}</span>
          <progress :value="Number(value)" max="100" :aria-label="titleOf(name)" />
          <strong class="num">{{ value }}</strong>
        </div>
        <p class="muted">
          {{ t('满分 100。独立评价机构：', 'Out of 100. Independent assessor: ') }}
          <PartyName :id="report.data.signer" /> · {{ date(report.data.made_ms) }}
        </p>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.score {
  display: grid;
  grid-template-columns: 7.5em 1fr 2em;
  align-items: center;
  gap: 10px;
  font-size: 14px;
}
progress {
  width: 100%;
}
.score + p {
  margin-top: 12px;
  font-size: 13px;
}
</style>
