<!-- The reader's time zone. -->
<script setup lang="ts">
import { clock } from '../format';
import { t } from '../language';
</script>

<template>
  <select v-model="clock" class="quiet" :aria-label="t('时区', 'Time zone')">
    <option value="beijing">{{ t('北京时间', 'Beijing time') }}</option>
    <option value="browser">{{ t('本机时间', 'Local time') }}</option>
  </select>
</template>
