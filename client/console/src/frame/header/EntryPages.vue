<!-- The second row of an office's menu: the pages of the entry that is open. -->
<script setup lang="ts">
import { markedEntry, markedPage, menuLink, titles } from './menu';
</script>

<template>
  <nav v-if="markedEntry && markedEntry.pages.length > 1" class="no-print" :aria-label="titles[markedEntry.name]">
    <div class="column chips">
      <a
        v-for="page in markedEntry.pages"
        :key="page"
        :href="menuLink(page)"
        :aria-current="page === markedPage ? 'page' : undefined"
        >{{ titles[page] }}</a
      >
    </div>
  </nav>
</template>

<style scoped>
nav {
  padding-block: 10px;
  border-bottom: 1px solid var(--line);
  background: #fff;
}
</style>
