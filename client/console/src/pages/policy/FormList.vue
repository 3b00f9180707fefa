<!-- The forms in force or, given a subject, those that can be about it. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { link, LoadState, t, text, useLoad } from '../../frame';
import { loadForms, signersText } from './statement';

const { of } = defineProps<{ of?: string }>();
const forms = useLoad(loadForms);
const typed = ref('');
const matches = computed(() =>
  (forms.data ?? [])
    .filter(({ form }) => !of || (form.subjects.includes(of.split('/')[0]) && !form.answers.length))
    .filter(({ key, title, form }) =>
      `${key} ${title?.zh} ${title?.en} ${signersText(form)}`.toLowerCase().includes(typed.value.trim().toLowerCase()),
    )
    .sort(
      (a, b) => (a.form.clauses[0] ?? 0) - (b.form.clauses[0] ?? 0) || a.form.answers.length - b.form.answers.length,
    ),
);
</script>

<template>
  <section class="card stack">
    <input
      v-model="typed"
      class="input"
      type="search"
      :aria-label="t('查找表单', 'Find a form')"
      :placeholder="t('按名称或签署方查找表单', 'Find a form by its name or signer')"
    />
    <LoadState :of="forms">
      <ul v-if="matches.length">
        <li v-for="{ key, title, form } in matches" :key="key">
          <a :href="link('policy', key, { of })">{{ text(title) || key }}</a>
          <small class="muted">{{ t('签署方：', 'Signed by ') }}{{ signersText(form) }}</small>
        </li>
      </ul>
      <p v-else-if="!forms.data?.length">
        {{ t('表单须在第 2 版规则下使用：', 'Forms need rules version 2:') }}
        <code>sanquan govern upgrade --rules 2</code>
      </p>
      <p v-else class="muted">{{ t('没有符合条件的表单。', 'No form matches.') }}</p>
    </LoadState>
  </section>
</template>

<style scoped>
ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(260px, 1fr));
  gap: 14px 24px;
  padding: 0;
  list-style: none;
}
small {
  display: block;
}
</style>
