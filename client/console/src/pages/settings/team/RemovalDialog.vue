<!-- Shows what will end with a key before it is removed. -->
<script setup lang="ts">
import { ref } from 'vue';
import { t, type Person } from '../../../frame';
import { ElDialog } from '../../../frame/widgets';
import CommitmentChoice from './CommitmentChoice.vue';
import type { Commitments } from './commitments';
import { remove } from './team';

const { person } = defineProps<{ person: Person; begun: Commitments; mayKeep: boolean }>();
const emit = defineEmits<{ close: [] }>();
const kept = ref<string[]>([]);

async function submit() {
  if (await remove(person, kept.value)) emit('close');
}
</script>

<template>
  <ElDialog
    model-value
    append-to-body
    :title="t('以下事项将随密钥终止', 'These end with the key')"
    width="680px"
    top="6vh"
    :close-on-click-modal="false"
    @close="emit('close')"
  >
    <form class="stack" @submit.prevent="submit">
      <p v-if="mayKeep">{{ t('请勾选需要保留的事项。', 'Tick those that you want to keep.') }}</p>
      <p v-else>
        {{ t('如需保留，请先联系管理员。', 'If any should go on, ask an administrator to remove you instead.') }}
      </p>
      <CommitmentChoice
        v-model="kept"
        :commitments="begun.commitments"
        :complete="begun.complete"
        :may-keep="mayKeep"
      />
      <button class="button primary" type="submit">{{ t('下一步', 'Continue') }}</button>
    </form>
  </ElDialog>
</template>
