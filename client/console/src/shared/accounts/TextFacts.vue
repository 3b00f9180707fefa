<!-- Labels with the texts that people wrote for them. Empty ones are left out. -->
<script setup lang="ts">
import { visible } from '../../frame';

defineProps<{ facts: [string, string | undefined][] }>();
</script>

<template>
  <dl class="facts">
    <template v-for="[label, value] in facts" :key="label">
      <template v-if="value">
        <dt>{{ label }}</dt>
        <dd translate="no">{{ visible(value) }}</dd>
      </template>
    </template>
  </dl>
</template>
