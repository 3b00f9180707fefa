<!-- An asset of a case, with its state and the button that freezes it. -->
<script setup lang="ts">
import { AssetName, get, LoadState, useLoad, word } from '../../frame';
import type { Asset } from '../asset/answers';
import FreezeButton from '../asset/FreezeButton.vue';
import { toneOf } from '../asset/tone';

const { code } = defineProps<{ code: string }>();
const asset = useLoad(() => get<Asset>(`/v1/assets/${encodeURIComponent(code)}`));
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
