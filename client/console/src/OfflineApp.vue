<!-- The verifier alone, with the genesis digest that its publisher may have built in. -->
<script setup lang="ts">
import ClockChoice from './frame/header/ClockChoice.vue';
import LanguageButton from './frame/header/LanguageButton.vue';
import { t } from './frame/language';
import VoucherCheck from './pages/verify/VoucherCheck.vue';

const digest = document.querySelector<HTMLMetaElement>('meta[name=sanquan-genesis]')?.content;
</script>

<template>
  <header class="masthead no-print">
    <div class="page-head column">
      <span class="brand">{{ t('三权 · 离线验证器', 'Sanquan offline verifier') }}</span>
      <div><ClockChoice /><LanguageButton /></div>
    </div>
  </header>
  <main class="column">
    <VoucherCheck :digest="digest" :origin="t('内置于本文件', 'built into this file')" />
  </main>
</template>
