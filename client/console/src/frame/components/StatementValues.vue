<!-- A statement's values, read with its form. A value that the form does not explain appears as it was signed. -->
<script setup lang="ts">
import { computed } from 'vue';
import { isSalted } from '../case-reason';
import { fieldTitle, isShare } from '../fields';
import { count, money, percent } from '../format';
import { t, visible } from '../language';
import { sectorName } from '../names';
import { regionName } from '../regions';
import { link } from '../route';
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
/** These are pieces of a JSON text, which the asset's page and the signing dialogue put into words. */
const isMachineText = (name: string) => name === 'details' && ['data-inspection', 'column-promise'].includes(form);

function valueText({ name, type, list = '', value }: (typeof rows.value)[number]): string {
  if (type === 'FIELD_MONEY' && /^\d+ [A-Z]{3}$/.test(value)) return money(value.slice(0, -4), value.slice(-3));
  if (isShare({ name, type }) && /^\d+$/.test(value)) return percent(value);
  if (type === 'FIELD_NUMBER' && /^\d{5,}$/.test(value)) return count(value); // A year takes no comma.
  if (type === 'FIELD_FLAG' && /^(yes|no)$/.test(value)) return value === 'yes' ? t('是', 'Yes') : t('否', 'No');
  if (type === 'FIELD_DIGEST') return t('已记录', 'Recorded');
  if (isSalted(value)) return t('账本只记录其摘要', 'The ledger holds only its digest');
  if (type !== 'FIELD_CODE') return visible(value);
  if (list === 'region') return visible(regionName(value));
  return visible(list === 'sector' ? sectorName(value) : rowTitle(list, value));
}
</script>

<template>
  <dl class="field-list">
    <div v-for="(row, index) in rows" :key="index" :class="{ expert: isMachineText(row.name) }">
      <dt :title="row.name">{{ fieldTitle(row) }}</dt>
      <dd>
        <FieldValue v-if="row.type === 'FIELD_ORGANISATION'" name="organisation" :value="row.value" />
        <SubjectName v-else-if="row.type === 'FIELD_RECORD'" :subject="row.value" />
        <a v-else-if="form.startsWith('alert-') && row.name === 'alert'" :href="link('alert', row.value)"
          >{{ t('查看预警', 'See the alert') }} <small class="expert">{{ visible(row.value) }}</small></a
        >
        <bdi v-else :translate="row.type === 'FIELD_TEXT' ? 'no' : undefined">{{ valueText(row) }}</bdi>
        <!-- A title is the node's word, so an expert finds the signed value beside it. -->
        <small v-if="row.type === 'FIELD_CODE' || row.type === 'FIELD_DIGEST' || isSalted(row.value)" class="expert">
          ({{ visible(row.value) }})</small
        >
      </dd>
    </div>
  </dl>
</template>
