<!-- What has ended with a removed or replaced key, and can still be kept. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { may, PowerNotice, t, transact, useLoad } from '../../../frame';
import CommitmentChoice from './CommitmentChoice.vue';
import { keeping, loadCommitments } from './commitments';

const found = useLoad(() => loadCommitments(), { live: true });
const ended = computed(() => found.data?.commitments.filter((one) => one.ended) ?? []);
const ticked = ref<string[]>([]);
const kept = computed(() => ended.value.map((one) => one.commitment).filter((name) => ticked.value.includes(name)));
</script>

<template>
  <section v-if="found.data && ended.length" class="card stack">
    <h2>{{ t('已随密钥终止', 'Ended with a key') }}</h2>
    <p>{{ t('请核对内容，并勾选需要继续的事项。', 'Check the terms, and tick what should go on.') }}</p>
    <CommitmentChoice
      v-model="ticked"
      :commitments="ended"
      :complete="found.data.complete"
      :may-keep="may('administer')"
    />
    <button v-if="may('administer')" class="button primary" :disabled="!kept.length" @click="transact(keeping(kept))">
      {{ t('保留所选事项', 'Keep these') }}
    </button>
    <PowerNotice power="administer" />
  </section>
</template>
