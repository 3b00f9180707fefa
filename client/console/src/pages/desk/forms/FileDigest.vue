<!-- Hashes a file in pieces, so that a file of any size fits in memory and the page stays responsive. -->
<script setup lang="ts">
import { sha256 } from '@noble/hashes/sha2';
import { toHex } from '@sanquan/client';
import { onUnmounted, ref, shallowRef } from 'vue';
import { FileDrop, t } from '../../../frame';

const PIECE_BYTES = 2 << 20;
defineProps<{ hint?: string }>();
const digest = defineModel<string>({ required: true });
const emit = defineEmits<{ file: [File] }>();
const chosen = shallowRef<File>();
const hashedBytes = ref(0);
const isUnreadable = ref(false);

async function hash(file: File) {
  chosen.value = file;
  digest.value = '';
  isUnreadable.value = false;
  emit('file', file);
  const hasher = sha256.create();
  let start = 0;
  do {
    hashedBytes.value = start;
    const piece = await file
      .slice(start, start + PIECE_BYTES)
      .arrayBuffer()
      .catch(() => undefined);
    if (chosen.value !== file) return;
    isUnreadable.value = !piece;
    if (!piece) return;
    hasher.update(new Uint8Array(piece));
    start += PIECE_BYTES;
  } while (start < file.size);
  digest.value = toHex(hasher.digest());
}

onUnmounted(() => (chosen.value = undefined));
</script>

<template>
  <div role="group">
    <FileDrop :label="chosen?.name ?? t('选择文件', 'Choose a file')" @file="hash" />
    <div class="desk-hint" role="status">
      <template v-if="isUnreadable">{{
        t('无法读取该文件，请重新选择。', 'This file cannot be read. Choose it again.')
      }}</template>
      <details v-else-if="digest">
        <summary>{{ t('已算出指纹', 'Fingerprint taken') }} <span class="code">SHA-256</span></summary>
        <span class="code">{{ digest }}</span>
      </details>
      <progress
        v-else-if="chosen"
        :value="hashedBytes"
        :max="chosen.size"
        :aria-label="t('正在计算指纹', 'Computing the fingerprint')"
      />
      <template v-else>{{
        hint ??
        t('文件不会上传，账本只记录其指纹。', 'The file is not uploaded. The ledger records only its fingerprint.')
      }}</template>
    </div>
  </div>
</template>
