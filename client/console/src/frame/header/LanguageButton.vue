<!-- Switches to the other language. -->
<script setup lang="ts">
import { language, t } from '../language';
</script>

<template>
  <button class="quiet" :lang="t('en', 'zh-CN')" @click="language = language === 'zh' ? 'en' : 'zh'">
    {{ t('English', '中文') }}
  </button>
</template>
