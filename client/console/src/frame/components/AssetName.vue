<!-- A name that links to its page, with the code on hover. -->
<script setup lang="ts">
import { inject } from 'vue';
import { PROVEN_NAMES } from '../fields';
import { text } from '../language';
import { assetTitle } from '../names';
import { link } from '../route';

defineProps<{ code?: string }>();
const proven = inject(PROVEN_NAMES, undefined);
</script>

<template>
  <bdi v-if="proven" translate="no" :title="code">{{ text(proven(`dataset/${code}`)) || code }}</bdi>
  <a v-else-if="code" :href="link('product', code)" :title="code"
    ><bdi translate="no">{{ assetTitle(code) }}</bdi></a
  >
</template>
