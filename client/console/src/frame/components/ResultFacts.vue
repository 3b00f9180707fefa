<!-- Why a rule decided as it did, and what would change its mind. The bare facts are folded away. -->
<script setup lang="ts">
import { computed, inject } from 'vue';
import { factFields, PROVEN_NAMES } from '../fields';
import { t } from '../language';
import { officeNames } from '../offices';
import { factLines, factValue } from '../refusals';
import { link } from '../route';
import { actorsText, findRow, rowTitle } from '../rules';
import type { Fact, Receipt } from '../signing/transact';
import FieldList from './FieldList.vue';
import FieldValue from './FieldValue.vue';
import FormLinks from './FormLinks.vue';

const { result } = defineProps<{ result: Receipt['results'][number] }>();
const isOnline = !inject(PROVEN_NAMES, undefined);

function titleOf(table: string) {
  const key = factValue(result.facts, table) ?? '';
  return isOnline && key && findRow(table, key) && rowTitle(table, key);
}
const signers = computed(() => {
  const actors = isOnline && factValue(result.would_pass, 'form') && factValue(result.would_pass, 'signers');
  return actors && actorsText(actors.split(/[, ]+/));
});
const groups = computed(() => {
  const rest = (facts: Fact[] = []) =>
    facts.filter(({ name }) => name !== 'form' && !(signers.value && name === 'signers'));
  const currency = factValue(result.facts, 'currency');
  return [
    { lines: factLines(rest(result.facts)) },
    {
      title: !signers.value && t('需要满足：', 'What is needed:'),
      lines: factLines(rest(result.would_pass), factValue(result.would_pass, 'currency') ?? currency),
    },
  ].filter(({ lines }) => lines.length);
});
const statement = computed(() => isOnline && result.code !== 'OK' && factValue(result.facts, 'statement'));
const bare = computed(() => ({
  code: result.code,
  rule: result.rule,
  subject: result.subject,
  ...factFields(result.facts),
  would_pass: result.would_pass?.length ? factFields(result.would_pass) : undefined,
}));
</script>

<template>
  <p v-if="titleOf('requirement')">{{ t('规定：', 'The rule: ') }}{{ titleOf('requirement') }}{{ t('。', '.') }}</p>
  <div v-for="({ title, lines }, group) in groups" :key="group">
    <p v-if="title">{{ title }}</p>
    <dl class="field-list">
      <div v-for="({ label, value, field }, index) in lines" :key="index">
        <dt>{{ label }}</dt>
        <dd v-if="field"><FieldValue :name="field" :value="value" /></dd>
        <dd v-else>{{ value }}</dd>
      </div>
    </dl>
  </div>
  <p v-if="signers">{{ t('有权签署：', 'Who may sign it: ') }}{{ signers }}</p>
  <template v-if="isOnline">
    <FormLinks :would-pass="result.would_pass ?? []" />
    <p v-if="statement">
      <a :href="link('record', `statement/${statement}`)"
        >{{ t('查看声明', 'Read the statement') }} {{ titleOf('form') || '' }}</a
      >
    </p>
    <p v-if="result.code === 'NOT_A_MEMBER'">
      <a :href="link('join')"
        >{{ t('申请入会：', 'Ask to be admitted by ') }}<span translate="no">{{ officeNames('EXCHANGE') }}</span></a
      >
    </p>
    <p v-if="result.code === 'INSUFFICIENT_FUNDS'">
      <a :href="link('finance')"
        >{{ t('办理入金：', 'Deposit money with ') }}<span translate="no">{{ officeNames('SETTLEMENT_BANK') }}</span></a
      >
    </p>
  </template>
  <details>
    <summary class="muted">{{ t('技术细节', 'Technical details') }}</summary>
    <FieldList :fields="bare" />
  </details>
</template>
