<!-- The verifier with this ledger's digest filled in, and the download of its offline copy. -->
<script setup lang="ts">
import { digest, toHex } from '@sanquan/client';
import { ref } from 'vue';
import { download, getResponse, NoticeBar, status, t, useAttempt } from '../../frame';
import VoucherCheck from './VoucherCheck.vue';

const { busy, failure, attempt } = useAttempt();
const checksum = ref('');

async function save() {
  const blank = await (await getResponse('/console/verify.html')).text();
  const copy = blank.replace('name="sanquan-genesis" content="', (start) => start + status.value?.chain_id);
  checksum.value = toHex(digest('sha256', new TextEncoder().encode(copy)));
  download('verify.html', copy, 'text/html');
}
</script>

<template>
  <VoucherCheck :digest="status?.chain_id" :origin="t('由应答节点提供', 'as the answering node gives it')">
    <button class="button" :disabled="busy || !status" @click="attempt(save)">
      {{ t('下载离线验证器', 'Download the offline verifier') }}
    </button>
    <p class="muted">
      {{
        t(
          '只有一个文件，已内置本账本的创世摘要，无需联网即可使用。',
          'It is one file with this ledger’s digest built in, and it needs no connection.',
        )
      }}
    </p>
    <p v-if="checksum" class="code">SHA-256 {{ checksum }}</p>
    <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
  </VoucherCheck>
</template>
