<!-- The genesis digest as a QR code, for an authority to publish and the verifier to scan. -->
<script setup lang="ts">
import { encode } from 'uqr';
import { computed } from 'vue';
import { t } from '../../frame';

const { digest } = defineProps<{ digest: string }>();
const code = computed(() => encode(digest, { ecc: 'M', border: 4 }));
const path = computed(() =>
  code.value.data.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : ''))).join(''),
);
</script>

<template>
  <svg
    role="img"
    :aria-label="t('创世摘要的二维码', 'QR code of the genesis digest')"
    :width="code.size * 4"
    :viewBox="`0 0 ${code.size} ${code.size}`"
    shape-rendering="crispEdges"
  >
    <path :d="path" />
  </svg>
</template>
