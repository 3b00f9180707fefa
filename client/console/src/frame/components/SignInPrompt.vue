<!-- Stands where a page needs to know its reader. -->
<script setup lang="ts">
import { t } from '../language';
import { askSignIn } from '../session';
import NoticeBar from './NoticeBar.vue';
</script>

<template>
  <NoticeBar>
    <div class="page-head">
      <span
        ><slot>{{
          t(
            '此内容需登录后查看。密钥文件只在本浏览器中打开。',
            'Sign in to see this. Your key file stays in this browser.',
          )
        }}</slot></span
      >
      <button class="button primary" type="button" @click="askSignIn">
        {{ t('用密钥文件登录', 'Open your key file') }}
      </button>
    </div>
  </NoticeBar>
</template>
