<!-- The tabs of a page. Each is a link, so it can be bookmarked, and Back returns to the previous one. -->
<script setup lang="ts">
defineProps<{ label: string; current: string; tabs: { id: string; title: string; href: string }[] }>();
</script>

<template>
  <nav v-if="tabs.length > 1" class="ui-tabs no-print" :aria-label="label">
    <a v-for="tab in tabs" :key="tab.id" :href="tab.href" :aria-current="tab.id === current ? 'page' : undefined">{{
      tab.title
    }}</a>
  </nav>
</template>
