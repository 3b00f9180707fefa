<!-- Leads from a refusal to the forms that would lift it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../language';
import { link } from '../route';
import { findRow, rowTitle } from '../rules';
import type { Fact } from '../signing/transact';

const { wouldPass } = defineProps<{ wouldPass: Fact[] }>();
const valuesOf = (wanted: string) => wouldPass.filter(({ name }) => name === wanted).map(({ value = '' }) => value);
const forms = computed(() =>
  valuesOf('form')
    .flatMap((names) => names.split(/[, ]+/))
    .filter((name) => findRow('form', name)),
);
</script>

<template>
  <p v-for="form in forms" :key="form">
    <a :href="link('policy', form, { of: valuesOf('subject')[0] })">
      <strong>{{ t('打开表单：', 'Open the form: ') }}{{ rowTitle('form', form) }}</strong>
    </a>
  </p>
</template>
