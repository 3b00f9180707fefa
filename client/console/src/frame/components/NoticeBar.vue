<!-- A message whose sign and words say what its colour says. -->
<script setup lang="ts">
const { kind = 'info' } = defineProps<{ kind?: 'good' | 'bad' | 'warn' | 'info'; title?: string }>();
const SIGNS = { good: '✓', bad: '✕', warn: '!', info: 'i' };
</script>

<template>
  <div class="notice" :class="kind" :role="kind === 'bad' ? 'alert' : 'status'">
    <span class="sign" aria-hidden="true">{{ SIGNS[kind] }}</span>
    <div class="words">
      <strong v-if="title">{{ title }}</strong
      ><slot />
    </div>
  </div>
</template>

<style scoped>
.notice {
  display: flex;
  gap: 12px;
  padding: 12px 16px;
  border-left: 4px solid var(--tone);
  border-radius: 8px;
  background: var(--tint);
}
.sign {
  flex: none;
  width: 24px;
  height: 24px;
  border: 2px solid;
  border-radius: 50%;
  color: var(--tone);
  font: 700 14px/20px sans-serif;
  text-align: center;
}
.words {
  flex: 1;
  min-width: 0;
}
strong {
  display: block;
  color: var(--tone);
}
</style>
