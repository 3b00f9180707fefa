<!-- The sentence for the rows that are ready, and the button that signs them. -->
<script setup lang="ts">
import { decode, encode, type wire } from '@sanquan/client';
import { count, language, LoadState, t, useLoad } from '../../../frame';
import MarkedText from '../../../frame/signing/MarkedText.vue';
import { meaningOf } from '../../../frame/signing/sentences';
import { Reading } from '../../../frame/signing/sentences/reading';
import { myId } from '../../../shared/records/records';

const { operations } = defineProps<{ operations: wire.Operation[] }>();
const emit = defineEmits<{ sign: [] }>();
const meaning = useLoad(() => {
  void language.value;
  const signed = operations.map((operation) => decode('Operation', encode('Operation', operation)));
  return meaningOf({ sender: myId(), cosigners: [], operations: signed }, new Reading(myId()));
});
</script>

<template>
  <LoadState :of="meaning">
    <div v-if="meaning.data" class="row">
      <strong data-test="sentence"><MarkedText :words="meaning.data.sentence" /></strong>
      <button class="button primary" :disabled="meaning.loading" @click="emit('sign')">
        {{ t(`签名并登记 ${count(operations.length)} 项`, `Sign and register ${count(operations.length)}`) }}
      </button>
    </div>
  </LoadState>
</template>
