<!-- What a draft would do. The node's task names only its id. -->
<script setup lang="ts">
import { useLoad } from '../../frame';
import MarkedText from '../../frame/signing/MarkedText.vue';
import { capital } from '../../frame/signing/sentences/marks';
import { newReading } from '../governance/proposals';

const { id } = defineProps<{ id: string }>();
const title = useLoad(async () => {
  const read = newReading();
  const [{ submitter, draft }, { clauseOf }] = await Promise.all([
    read.draft(id),
    import('../../frame/signing/sentences'),
  ]);
  return capital((await clauseOf(submitter, draft.operations, read)).clause);
});
</script>

<template>
  <MarkedText v-if="title.data" :words="title.data" />
  <slot v-else />
</template>
