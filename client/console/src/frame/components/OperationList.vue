<!-- Operations with all their fields. The API puts null where the reader may not see one. -->
<script setup lang="ts">
import { word } from '../language';
import FieldList from './FieldList.vue';

defineProps<{ operations: readonly (object | null)[] }>();
</script>

<template>
  <div class="stack">
    <template v-for="(operation, index) in operations" :key="index">
      <section v-for="[name, fields] in Object.entries(operation ?? {})" :key="name">
        <h3>{{ operations.length > 1 ? `${index + 1}. ` : '' }}{{ word(name) }}</h3>
        <FieldList :fields="fields" />
      </section>
    </template>
  </div>
</template>

<style scoped>
section {
  padding: 12px 14px;
  border-radius: 8px;
  background: var(--wash);
}
</style>
