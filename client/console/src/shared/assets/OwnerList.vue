<script setup lang="ts">
// Names the owners of an asset, with their shares when there are several.
import type { api } from '@sanquan/client';
import { PartyName, percent, t } from '../../frame';

defineProps<{ owners: api.OwnershipShare[] }>();
</script>

<template>
  <span v-for="(share, index) in owners" :key="share.organisation">
    {{ index ? t('、', ', ') : '' }}<PartyName :id="share.organisation" />{{
      owners.length > 1 ? ` ${percent(share.basis_points)}` : ''
    }}
  </span>
</template>
