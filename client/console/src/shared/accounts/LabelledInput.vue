<!-- An input or a choice, with its label and its hint or mistake. Other attributes go to the input. -->
<script setup lang="ts">
import { computed, useId } from 'vue';

defineOptions({ inheritAttrs: false });
const { mistake } = defineProps<{
  label: string;
  hint?: string;
  mistake?: string | false;
  choices?: { value: string; label: string }[];
}>();
const answer = defineModel<string>({ required: true });
const id = useId();
const described = computed(() => ({ id, 'aria-invalid': Boolean(mistake), 'aria-describedby': `${id}-hint` }));
</script>

<template>
  <div>
    <label class="ui-label" :for="id">{{ label }}</label>
    <select v-if="choices" v-model="answer" class="input" v-bind="described">
      <option v-for="choice in choices" :key="choice.value" :value="choice.value">{{ choice.label }}</option>
    </select>
    <input v-else v-model="answer" class="input" v-bind="{ ...$attrs, ...described }" />
    <p :id="`${id}-hint`" :class="mistake ? 'ui-mistake' : 'ui-hint'" :role="mistake ? 'alert' : undefined">
      {{ mistake || hint }}
    </p>
  </div>
</template>
