<!-- Any record in words. Inside <details> it hides no field that has a value, because people sign what it shows there. -->
<script setup lang="ts">
import { computed, inject } from 'vue';
import { fieldText, isDigest, PROVEN_NAMES } from '../fields';
import { word } from '../language';
import FieldValue from './FieldValue.vue';
import StatementValues from './StatementValues.vue';

const props = defineProps<{ fields?: object; currency?: string }>();
const rows = computed(() => Object.entries(props.fields ?? {}).filter(([, value]) => (value ?? '').length !== 0));
const proven = inject(PROVEN_NAMES, undefined);
const form = computed(() => !proven && rows.value.find(([name]) => name === 'form')?.[1]);
const unit = computed(() => {
  const own: { price?: { currency?: string }; currency?: string } = props.fields ?? {};
  return own.price?.currency ?? own.currency ?? props.currency;
});
</script>

<template>
  <dl class="field-list">
    <div
      v-for="[name, value] in rows"
      :key="name"
      :class="{ expert: !proven && (isDigest(name, value) || fieldText(name, value) === '–') }"
    >
      <dt>{{ word(name) }}</dt>
      <dd v-if="name === 'values' && typeof form === 'string' && Array.isArray(value)">
        <StatementValues :form="form" :values="value" />
      </dd>
      <dd v-else><FieldValue :name="name" :value="value" :currency="unit" /></dd>
    </div>
  </dl>
</template>

<style>
.field-list {
  margin: 0;
  font-size: 14px;
  overflow-wrap: anywhere;
}
.field-list > div {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
  padding: 3px 0;
}
.field-list dt {
  width: min(10em, 24vw);
  color: var(--muted);
}
.field-list dd {
  flex: 1 1 11em;
  min-width: 0;
  margin: 0;
}
.field-list dd:has(dl) {
  flex-basis: 24em;
}
.field-list .field-list {
  display: flex;
  flex-wrap: wrap;
  gap: 0 18px;
  margin-bottom: 4px;
  padding: 2px 10px;
  border-left: 2px solid var(--line);
}
.field-list .field-list > div {
  gap: 0 6px;
}
.field-list .field-list :is(dt, dd) {
  flex: initial;
  width: auto;
}
</style>
