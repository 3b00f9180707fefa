<!-- The listing's story, for its seller and its exchange. -->
<script setup lang="ts">
import { LoadState, StoryLine, t, useLoad } from '../../frame';
import type { Listing } from '../../shared/records/records';
import { loadChanges, storyOf } from './story';

const { listing } = defineProps<{ listing: Listing }>();
const changes = useLoad(() => loadChanges(listing));
</script>

<template>
  <section class="card">
    <h2>{{ t('挂牌经过', 'The story so far') }}</h2>
    <LoadState :of="changes"><StoryLine :beats="storyOf(listing, changes.data ?? [])" /></LoadState>
  </section>
</template>
