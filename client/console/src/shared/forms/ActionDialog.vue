<!-- Shows the form of the action that was clicked. Each page with actions has one. -->
<script setup lang="ts">
import { onUnmounted } from 'vue';
import { ElDialog } from '../../frame/widgets';
import ActionForm from './ActionForm.vue';
import { opened } from './form';

const close = () => (opened.value = undefined);
onUnmounted(close);
</script>

<template>
  <ElDialog
    v-if="opened"
    model-value
    :title="opened.title"
    width="min(680px, 94vw)"
    top="6vh"
    :close-on-click-modal="false"
    append-to-body
    @close="close"
  >
    <ActionForm :form="opened.form" :keep="[opened.title, opened.place].join()" @sent="close" />
  </ElDialog>
</template>
