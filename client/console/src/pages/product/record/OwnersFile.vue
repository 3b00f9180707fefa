<!-- The download of an owner that bought the asset, while the former owner still serves the file. -->
<script setup lang="ts">
import { defineAsyncComponent } from 'vue';
import { useLoad } from '../../../frame';
import { ownersSource } from '../../../shared/downloads/entitlement';

// Most owners have their file already, so the page need not wait for the cryptography.
const FileCard = defineAsyncComponent(() => import('../../../shared/downloads/FileCard.vue'));
const { code } = defineProps<{ code: string }>();
const source = useLoad(() => ownersSource(code));
</script>

<template>
  <FileCard v-if="source.data" :id="code" has-service />
</template>
