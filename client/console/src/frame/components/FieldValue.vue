<!-- One value of a FieldList. Names need not be unique, so the id stands beside each. -->
<script setup lang="ts">
import { computed, inject } from 'vue';
import { fieldText, isAsset, isParty, PROVEN_NAMES } from '../fields';
import { findRow, rowTitle } from '../rules';
import AssetName from './AssetName.vue';
import FieldList from './FieldList.vue';
import PartyName from './PartyName.vue';
import SubjectName from './SubjectName.vue';

const props = defineProps<{ name: string; value: unknown; currency?: string }>();
const proven = inject(PROVEN_NAMES, undefined);
const shown = computed(() => fieldText(props.name, props.value, props.currency));
const isRow = () => !proven && /^(form|requirement)$/.test(props.name) && findRow(props.name, String(props.value));
const named = (table: string) => !proven || proven(`${table}/${props.value}`);
</script>

<template>
  <template v-if="Array.isArray(value)">
    <div v-for="(item, index) in value" :key="index">
      <FieldValue :name="name" :value="item" :currency="currency" />
    </div>
  </template>
  <FieldList v-else-if="shown === undefined" :fields="value as object" :currency="currency" />
  <span v-else-if="isParty(name, value) && named('organisation')"
    ><PartyName :id="String(value)" /> <small class="muted">{{ value }}</small></span
  >
  <span v-else-if="isAsset(name, value) && named('dataset')"
    ><AssetName :code="String(value)" /> <small class="muted">{{ value }}</small></span
  >
  <span v-else-if="isRow()"
    >{{ rowTitle(name, String(value)) }} <small class="muted">{{ value }}</small></span
  >
  <SubjectName v-else-if="!proven && name === 'subject' && /^[a-z]+\//.test(shown)" :subject="shown" />
  <SubjectName
    v-else-if="!proven && /^(statement|answers?|successor|decision)$/.test(name) && shown.startsWith('ST-')"
    :subject="`statement/${shown}`"
  />
  <bdi v-else :class="{ mono: /^[0-9a-f]{24,}$/.test(shown) }">{{ shown }}</bdi>
</template>
