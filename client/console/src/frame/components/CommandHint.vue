<!-- A step that a program takes, folded away for whoever runs that program. -->
<script setup lang="ts">
import { t } from '..';

defineProps<{ words: string[] }>();
// SECURITY: people paste this into a shell, so no word may hold anything that a shell acts on.
const harmless = (word: string) => word.replace(/[^\w.:-]/g, '');
</script>

<template>
  <details>
    <summary>{{ t('在贵方电脑上运行的命令', 'The command to run on your computer') }}</summary>
    <p class="code">sanquan {{ words.map(harmless).join(' ') }}</p>
    <slot />
  </details>
</template>

<style scoped>
details {
  font-size: 14px;
}
.code {
  margin: 8px 0;
  padding: 8px 10px;
  border-radius: 6px;
  background: var(--wash);
  user-select: all;
}
</style>
