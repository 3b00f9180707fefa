<!-- Takes files by drop, click or keyboard. A transparent file input covers it and does all three. -->
<script setup lang="ts">
import { ref } from 'vue';
import { t } from '../language';

defineProps<{ label: string; multiple?: boolean }>();
const emit = defineEmits<{ file: [File]; files: [File[]] }>();
const hovering = ref(false);

function take(event: Event) {
  const input = event.target as HTMLInputElement;
  const files = [...(input.files ?? [])];
  input.value = ''; // Otherwise choosing the same file again does nothing.
  if (files.length === 0) return;
  emit('file', files[0]);
  emit('files', files);
}
</script>

<template>
  <div
    class="drop no-print"
    :class="{ hovering }"
    @dragenter="hovering = true"
    @dragleave="hovering = false"
    @drop="hovering = false"
  >
    <strong>{{ label }}</strong>
    <div class="muted">
      <slot>{{ t('拖到此处，或点击选择', 'Drop it here, or click to choose') }}</slot>
    </div>
    <input type="file" title="" :aria-label="label" :multiple="multiple" @change="take" />
  </div>
</template>

<style scoped>
.drop {
  position: relative;
  width: 100%;
  padding: 20px;
  border: 2px dashed var(--edge);
  border-radius: 10px;
  background: #fff;
  text-align: center;
}
.drop:hover,
.drop:focus-within,
.hovering {
  border: 2px solid var(--brand);
  background: #eaf1fa;
}
strong {
  color: var(--brand);
}
input {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  opacity: 0;
  cursor: pointer;
}
</style>
