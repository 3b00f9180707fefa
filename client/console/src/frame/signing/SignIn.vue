<!-- Opens a key file inside the page, or takes a key that the browser keeps. -->
<script setup lang="ts">
import { reactive } from 'vue';
import { FileDrop, link, NoticeBar, t, useAttempt } from '..';
import { signingIn } from '../session';
import { ElDialog } from '../widgets';
import KeptKeyList from './KeptKeyList.vue';
import { readKeyFile, signIn } from './keys';

const form = reactive({ name: '', pem: '', passphrase: '', organisation: '' });
const { busy, failure, attempt } = useAttempt();
const close = () => void (signingIn.value = false);
const choose = (file: File) =>
  attempt(async () => Object.assign(form, { name: file.name, pem: await readKeyFile(file) }));
const submit = () => attempt(() => signIn(form.pem, form.passphrase, form.organisation).then(close));
</script>

<template>
  <ElDialog model-value :title="t('登录', 'Sign in')" width="480px" :before-close="() => busy || close()">
    <form class="stack" @submit.prevent="submit">
      <KeptKeyList @chosen="close" />
      <p>
        {{
          t(
            '密钥文件只在本页面中打开，不上传，也不保存。关闭或刷新页面即退出登录。',
            'A key file opens inside this page. It is neither uploaded nor stored, so closing or reloading the page signs you out.',
          )
        }}
      </p>
      <FileDrop :label="form.name || t('密钥文件', 'Key file')" @file="choose">
        <template v-if="form.name" #default>{{ t('点击可另选文件', 'Click to choose another') }}</template>
      </FileDrop>
      <div v-if="form.pem.includes('ENCRYPTED')">
        <label
          >{{ t('口令', 'Passphrase')
          }}<input v-model="form.passphrase" class="input" type="password" autocomplete="current-password" required
        /></label>
      </div>
      <details>
        <summary>{{ t('密钥在别处保管，或使用钱包文件', 'My key is kept elsewhere, or in a wallet') }}</summary>
        <p class="muted">
          {{
            t(
              '请填写机构编号。不提供密钥时只能查看公开内容，签名通过文件办理。',
              'Name your organisation. Without a key, you see only what is public and sign through a file.',
            )
          }}
        </p>
        <label
          >{{ t('机构编号', 'Organisation id')
          }}<input v-model.trim="form.organisation" class="input" name="organisation"
        /></label>
      </details>
      <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
      <button class="button primary input" type="submit" :disabled="busy || !(form.pem || form.organisation)">
        {{ busy ? t('正在打开密钥…', 'Opening the key…') : t('登录', 'Sign in') }}
      </button>
      <p>
        {{ t('还没有密钥？', 'No key yet?') }}
        <a :href="link('join')" @click="close">{{ t('申请加入', 'Apply to join') }}</a> ·
        <a :href="link('join', '', { purpose: 'new_key' })" @click="close">{{
          t('密钥或口令丢失', 'Lost your key or passphrase?')
        }}</a>
      </p>
    </form>
  </ElDialog>
</template>
