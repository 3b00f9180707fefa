<!-- One value of a FieldList. Names need not be unique, so an expert finds the id beside each. -->
<script setup lang="ts">
import { computed, inject } from 'vue';
import { fieldText, isAsset, isParty, isText, isWritten, PROVEN_NAMES } from '../fields';
import { formatName } from '../format';
import { text, visible } from '../language';
import { sectorName } from '../names';
import { regionName } from '../regions';
import { keyOfId } from '../route';
import { findRow, rowTitle } from '../rules';
import AssetName from './AssetName.vue';
import FieldList from './FieldList.vue';
import PartyName from './PartyName.vue';
import SubjectName from './SubjectName.vue';

const props = defineProps<{ name: string; value: unknown; currency?: string }>();
const proven = inject(PROVEN_NAMES, undefined);
const shown = computed(() => fieldText(props.name, props.value, props.currency));
const named = (table: string) => !proven || proven(`${table}/${props.value}`);
const idClass = proven ? 'code muted' : 'expert';

/** What the node calls a code. */
const title = computed(() => {
  const code = String(props.value);
  if (proven) return undefined;
  if (/^(form|requirement)$/.test(props.name)) return findRow(props.name, code) && rowTitle(props.name, code);
  if (/sectors?$|^franchise$/.test(props.name) && /^[A-Z]\d\d$/.test(code)) return sectorName(code);
  if (props.name === 'media_type') return formatName(code);
  return props.name === 'region' ? regionName(code) : undefined;
});
const record = computed(() => {
  if (proven || isWritten(props.name) || shown.value === undefined) return undefined;
  return props.name === 'subject' && /^[a-z]+\/|^network$/.test(shown.value) ? shown.value : keyOfId(shown.value);
});
const otherLanguage = computed(() =>
  isText(props.value) ? Object.values(props.value).find((one) => one && visible(one) !== shown.value) : undefined,
);
</script>

<template>
  <template v-if="Array.isArray(value)">
    <div v-for="(item, index) in value" :key="index">
      <FieldValue :name="name" :value="item" :currency="currency" />
    </div>
  </template>
  <FieldList v-else-if="shown === undefined" :fields="value as object" :currency="currency" />
  <span v-else-if="isParty(name, value) && named('organisation')"
    ><PartyName :id="String(value)" /> <small :class="idClass">{{ value }}</small></span
  >
  <span v-else-if="isAsset(name, value) && named('dataset')"
    ><AssetName :code="String(value)" /> <small :class="idClass">{{ value }}</small></span
  >
  <span v-else-if="title"
    >{{ title }} <small class="expert">{{ value }}</small></span
  >
  <SubjectName v-else-if="record" :subject="record" :field="name" />
  <span v-else-if="isText(value)" translate="no"
    ><bdi>{{ text(value) }}</bdi
    ><span v-if="otherLanguage" :class="{ expert: !proven }">
      / <bdi>{{ visible(otherLanguage) }}</bdi></span
    ></span
  >
  <bdi v-else :class="{ mono: /^[0-9a-f]{24,}$/.test(shown) }" :translate="isWritten(name) ? 'no' : undefined">{{
    shown
  }}</bdi>
</template>
