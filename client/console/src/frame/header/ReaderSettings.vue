<!-- The reader's time zone and language. -->
<script setup lang="ts">
import { clock } from '../format';
import { language, t } from '../language';
</script>

<template>
  <div>
    <select v-model="clock" :aria-label="t('时区', 'Time zone')">
      <option value="beijing">{{ t('北京时间', 'Beijing time') }}</option>
      <option value="browser">{{ t('本机时间', 'Local time') }}</option>
    </select>
    <button :lang="t('en', 'zh-CN')" @click="language = language === 'zh' ? 'en' : 'zh'">
      {{ t('English', '中文') }}
    </button>
  </div>
</template>

<style scoped>
select,
button {
  min-height: 34px;
  border: 0;
  background: none;
  color: inherit;
  font-size: 14px;
  cursor: pointer;
}
option {
  color: var(--ink);
}
</style>
