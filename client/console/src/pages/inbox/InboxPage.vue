<!-- Everything that waits for the signed-in organisation. -->
<script setup lang="ts">
import { computed } from 'vue';
import { me, revision, SignInPrompt, t, word } from '../../frame';
import OfficeWork from '../../shared/accounts/OfficeWork.vue';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import TaskList from './TaskList.vue';

const roles = computed(() => [...new Set(me.value?.roles.map((role) => word(role.split('/')[0])))].join(' · '));
</script>

<template>
  <div>
    <div class="page-head">
      <div>
        <p v-if="roles" class="eyebrow">{{ roles }}</p>
        <h1>{{ t('待办', 'Inbox') }}</h1>
      </div>
      <button v-if="me" class="button no-print" type="button" @click="revision++">{{ t('刷新', 'Refresh') }}</button>
    </div>
    <template v-if="me">
      <TaskList />
      <OfficeWork />
    </template>
    <SignInPrompt v-else />
    <ActionDialog />
  </div>
</template>
