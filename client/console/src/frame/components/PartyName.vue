<!-- A name that links to its page, with the id on hover. -->
<script setup lang="ts">
import { inject } from 'vue';
import { PROVEN_NAMES } from '../fields';
import { text } from '../language';
import { partyName } from '../names';
import { link } from '../route';

defineProps<{ id?: string }>();
const proven = inject(PROVEN_NAMES, undefined);
</script>

<template>
  <bdi v-if="proven" translate="no" :title="id">{{ text(proven(`organisation/${id}`)) || id }}</bdi>
  <a v-else-if="id" :href="link('record', `organisation/${id}`)" :title="id"
    ><bdi translate="no">{{ partyName(id) }}</bdi></a
  >
</template>
