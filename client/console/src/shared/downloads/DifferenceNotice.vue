<!-- How a downloaded file differs from what was said about it, or that this browser could not tell. -->
<script setup lang="ts">
import { NoticeBar, t } from '../../frame';
import type { Arrival } from './arrival';

defineProps<{ arrival?: Arrival; mayComplain?: boolean }>();
</script>

<template>
  <NoticeBar
    v-if="arrival?.differences?.length"
    kind="bad"
    :title="t('文件与描述不符', 'The file is not as described')"
  >
    <p v-for="sentence in arrival.differences" :key="sentence" translate="no">{{ sentence }}</p>
    <p v-if="mayComplain">
      {{
        t(
          '请保留该文件作为证据，并在期限内投诉，否则卖方仍会收款。',
          'Keep the file as evidence. Complain before the deadline, or the seller is paid.',
        )
      }}
    </p>
  </NoticeBar>
  <p v-else-if="arrival?.state === 'saved' && !arrival.differences" class="muted">
    {{
      t(
        '此浏览器未能核对文件的行和列，请自行查看。',
        'This browser could not check the file’s rows and columns. Look at them yourself.',
      )
    }}
  </p>
</template>
