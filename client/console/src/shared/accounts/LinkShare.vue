<!-- The ways to pass on a link that holds no secret. The slot takes further buttons. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { t } from '../../frame';

const { to, subject } = defineProps<{ to: string; subject: string }>();
const address = computed(() => new URL(to, location.href).href);
const mail = computed(() => `mailto:?subject=${encodeURIComponent(subject)}&body=${encodeURIComponent(address.value)}`);
const isCopied = ref<boolean>();

async function copy() {
  try {
    await navigator.clipboard.writeText(address.value);
    isCopied.value = true;
  } catch {
    isCopied.value = false; // A browser may deny the clipboard. The link then unfolds, to be copied by hand.
  }
}
</script>

<template>
  <div class="row">
    <button class="button primary" type="button" @click="copy">{{ t('复制链接', 'Copy the link') }}</button>
    <a class="button" :href="mail">{{ t('用邮件发送', 'Send it by email') }}</a>
    <slot />
    <span role="status">{{ isCopied ? t('已复制', 'Copied') : '' }}</span>
  </div>
  <details :open="isCopied === false">
    <summary>{{ t('显示链接', 'Show the link') }}</summary>
    <p class="code" data-test="link">{{ address }}</p>
  </details>
</template>
