<!-- Stands where a page needs to know its reader. -->
<script setup lang="ts">
import { t } from '../language';
import { officeNames } from '../offices';
import { link } from '../route';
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
    <p>
      {{ t('还没有密钥？', 'No key yet?') }} <a :href="link('join')">{{ t('申请加入', 'Apply to join') }}</a
      >{{ t('，由', '. ') }}<span translate="no">{{ officeNames('INFORMATISATION_AUTHORITY') }}</span
      >{{ t('为贵方登记。', ' registers you.') }}
    </p>
  </NoticeBar>
</template>
