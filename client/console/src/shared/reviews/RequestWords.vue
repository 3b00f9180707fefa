<!-- Which office asks for the file, and why. -->
<script setup lang="ts">
import { PartyName, t, visible } from '../../frame';
import type { Statement } from '../records/statements';
import { reasonOf } from './file-requests';

defineProps<{ request: Statement }>();
</script>

<template>
  <p>
    <PartyName :id="request.statement.signer" />{{
      t('因审查需要，申请调阅数据文件。', ' asks to see the file for its review. ')
    }}<q v-if="reasonOf(request)" translate="no">{{ visible(reasonOf(request) ?? '') }}</q>
  </p>
</template>
