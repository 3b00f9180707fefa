<!-- One box for every id and name. -->
<script setup lang="ts">
import { ref } from 'vue';
import { go, t } from '..';

const words = ref('');
</script>

<template>
  <form role="search" @submit.prevent="go('search', words)">
    <input
      v-model.trim="words"
      class="input"
      type="search"
      required
      maxlength="200"
      :aria-label="t('搜索', 'Search')"
      :placeholder="t('搜索名称、标题或任意编号', 'Search a name, a title or any id')"
    />
  </form>
</template>
