<!-- An asset of a case, with its state and the button that freezes it. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { AssetName, get, LoadState, useLoad, word } from '../../frame';
import FreezeButton from '../../shared/assets/FreezeButton.vue';
import { toneOf } from '../../shared/assets/tone';

const { code } = defineProps<{ code: string }>();
const asset = useLoad(() => get<api.Asset>(`/v1/assets/${encodeURIComponent(code)}`));
</script>

<template>
  <LoadState :of="asset">
    <div v-if="asset.data" class="page-head">
      <span class="row">
        <AssetName :code="code" />
        <span class="badge" :class="toneOf(asset.data.effective_status)">{{ word(asset.data.effective_status) }}</span>
      </span>
      <FreezeButton :shown="asset.data" />
    </div>
  </LoadState>
</template>
