<!-- A statement's values, read with its form. A value that the form does not explain appears as it was signed. -->
<script setup lang="ts">
import { computed } from 'vue';
import { count, money } from '../format';
import { t, text, visible } from '../language';
import { sectorName } from '../names';
import { findRow, rowTitle } from '../rules';
import type { Fact } from '../signing/transact';
import FieldValue from './FieldValue.vue';
import SubjectName from './SubjectName.vue';

const { form, values } = defineProps<{ form: string; values: Fact[] }>();
const rows = computed(() =>
  values.map(({ name = '', value = '' }) => ({
    ...findRow('form', form)?.form?.fields.find((field) => field.name === name),
    name,
    value,
  })),
);

function valueText({ type, list = '', value }: (typeof rows.value)[number]): string {
  if (type === 'FIELD_MONEY' && /^\d+ [A-Z]{3}$/.test(value)) return money(value.slice(0, -4), value.slice(-3));
  if (type === 'FIELD_NUMBER' && /^\d{5,}$/.test(value)) return count(value); // A year takes no comma.
  if (type === 'FIELD_FLAG' && /^(yes|no)$/.test(value)) return value === 'yes' ? t('是', 'Yes') : t('否', 'No');
  if (type !== 'FIELD_CODE') return visible(value);
  // The title is the node's word, so the signed code stays beside it.
  const title = list === 'sector' ? sectorName(value) : rowTitle(list, value);
  return visible(title.toLowerCase() === value.toLowerCase() ? title : `${title} (${value})`);
}
</script>

<template>
  <dl class="field-list">
    <div v-for="(row, index) in rows" :key="index">
      <dt :title="row.name">{{ text(row.title) || visible(row.name) }}</dt>
      <dd>
        <FieldValue v-if="row.type === 'FIELD_ORGANISATION'" name="organisation" :value="row.value" />
        <SubjectName v-else-if="row.type === 'FIELD_RECORD'" :subject="row.value" />
        <bdi v-else :class="{ mono: row.type === 'FIELD_DIGEST' }">{{ valueText(row) }}</bdi>
      </dd>
    </div>
  </dl>
</template>
