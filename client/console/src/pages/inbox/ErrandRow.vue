<!-- One thing that waits beside the node's tasks, with the way to its page. -->
<script setup lang="ts">
import { dateTime, t } from '../../frame';
import { errandTitle, errandWords, type Errand } from '../../shared/notices/errands';

defineProps<{ errand: Errand }>();
</script>

<template>
  <div class="about">
    <h2>
      <a :href="errand.address" translate="no">{{ errandTitle(errand) }}</a>
    </h2>
    <p>{{ errandWords(errand.kind).sentence }}</p>
    <p class="ui-facts">
      <span class="badge" :class="{ warn: errand.kind === 'new_key' }">{{ errandWords(errand.kind).name }}</span>
      <span v-if="errand.receivedMs">{{ t('送达', 'Arrived') }} {{ dateTime(errand.receivedMs) }}</span>
    </p>
  </div>
  <a class="button primary no-print" :href="errand.address">{{ t('去办理', 'Deal with it') }}</a>
</template>
