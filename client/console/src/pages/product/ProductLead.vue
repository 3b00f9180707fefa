<!-- The description with which a product's page begins. A long one is folded, so that the price stays near. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { t } from '../../frame';

const BEGINNING = /^.{0,240}/su;
const { description } = defineProps<{ description: string }>();
const isUnfolded = ref(false);
const shown = computed(() => (isUnfolded.value ? description : BEGINNING.exec(description)?.[0]));
</script>

<template>
  <p v-if="description" class="lead" data-test="description">
    <span translate="no">{{ shown }}</span>
    <template v-if="shown !== description"
      >… <button class="button" @click="isUnfolded = true">{{ t('展开全文', 'Read all') }}</button></template
    >
  </p>
</template>

<style scoped>
p {
  margin: 16px 0 0;
  color: inherit;
  white-space: pre-line;
}
</style>
