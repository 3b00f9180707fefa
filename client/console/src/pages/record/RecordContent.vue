<!-- A record's fields, and for a transaction its operations and what became of them. -->
<script setup lang="ts">
import { FieldList, OperationList } from '../../frame';
import ResultList from '../../frame/components/ResultList.vue';
import type { Content } from './content';

defineProps<{ content: Content }>();
</script>

<template>
  <FieldList :fields="content.fields" />
  <OperationList v-if="content.operations" :operations="content.operations" />
  <ResultList v-if="content.receipt" :receipt="content.receipt" />
</template>
