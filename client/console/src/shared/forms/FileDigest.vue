<!-- Hashes a file in pieces, so that a file of any size fits in memory and the page stays responsive. -->
<script setup lang="ts">
import { onMounted, onUnmounted, ref, shallowRef } from 'vue';
import { errorText, FileDrop, t } from '../../frame';
import { hashLabel, openHasher } from '../../frame/fingerprint';

const PIECE_BYTES = 2 << 20;
/** `kept` was chosen before the reader left the form. */
const { kept } = defineProps<{ hint?: string; kept?: File; removable?: boolean }>();
const digest = defineModel<string>({ required: true });
const emit = defineEmits<{ file: [File]; remove: [] }>();
const chosen = shallowRef<File>();
const hashedBytes = ref(0);
const failure = ref('');

async function hash(file: File) {
  chosen.value = file;
  digest.value = '';
  failure.value = '';
  emit('file', file);
  const hasher = await openHasher().catch((error) => void (failure.value = errorText(error)));
  if (!hasher) return;
  let start = 0;
  do {
    hashedBytes.value = start;
    const piece = await file
      .slice(start, start + PIECE_BYTES)
      .arrayBuffer()
      .catch(() => undefined);
    if (chosen.value !== file) return;
    if (!piece) {
      failure.value = t('无法读取该文件，请重新选择。', 'This file cannot be read. Choose it again.');
      return;
    }
    hasher.update(new Uint8Array(piece));
    start += PIECE_BYTES;
  } while (start < file.size);
  digest.value = hasher.finish();
}

function remove() {
  [chosen.value, digest.value, failure.value] = [undefined, '', ''];
  emit('remove');
}

onMounted(() => kept && hash(kept));
onUnmounted(() => (chosen.value = undefined));
</script>

<template>
  <div role="group">
    <FileDrop :label="chosen?.name ?? t('选择文件', 'Choose a file')" @file="hash" />
    <div class="ui-hint" role="status">
      <template v-if="failure">{{ failure }}</template>
      <details v-else-if="digest">
        <summary>
          {{ t('已算出指纹', 'Fingerprint taken') }} <span class="code">{{ hashLabel() }}</span>
        </summary>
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
    <button v-if="removable && chosen" class="button" type="button" @click="remove">{{ t('移除', 'Remove') }}</button>
  </div>
</template>
