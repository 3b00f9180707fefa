<!-- Says that the reader's key lacks a power, and who can help. With the power, it draws nothing. -->
<script setup lang="ts">
import { t } from '../language';
import { may, powerName, type Power } from '../powers';
import { askSignIn } from '../session';
import NoticeBar from './NoticeBar.vue';

defineProps<{ power: Power }>();
</script>

<template>
  <NoticeBar v-if="!may(power)">
    <div class="page-head">
      <span>{{
        t(
          `您的密钥没有${powerName(power)}权限，请联系本机构管理员。`,
          `Your key may not ${powerName(power)}. Ask an administrator of your organisation.`,
        )
      }}</span>
      <button class="button" type="button" @click="askSignIn">{{ t('换用其他密钥', 'Use another key') }}</button>
    </div>
  </NoticeBar>
</template>
