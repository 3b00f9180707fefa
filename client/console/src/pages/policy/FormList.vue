<!-- The forms in force by topic or, given a subject, those that can be about it. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { link, LoadState, t, text, useLoad } from '../../frame';
import { loadForms, signersText, type FormRow } from '../../shared/statements/statement';
import { byTopic } from './topics';

const { of } = defineProps<{ of?: string }>();
const forms = useLoad(loadForms);
const typed = ref('');

function isListed({ key, title, form }: FormRow): boolean {
  if (of && (!form.subjects.includes(of.split('/')[0]) || form.answers.length)) return false;
  if (!typed.value) return !form.answers.length;
  return `${key} ${title?.zh} ${title?.en} ${signersText(form)}`.toLowerCase().includes(typed.value.toLowerCase());
}
const topics = computed(() => byTopic(forms.data?.filter(isListed) ?? [], of ? [] : (forms.data ?? [])));
</script>

<template>
  <div class="stack">
    <input
      v-model.trim="typed"
      class="input"
      type="search"
      :aria-label="t('查找表单', 'Find a form')"
      :placeholder="t('按名称或签署方查找表单', 'Find a form by its name or signer')"
    />
    <LoadState :of="forms">
      <section v-for="topic in topics" :key="topic.title" class="card">
        <h2>{{ topic.title }}</h2>
        <ul class="cards">
          <li v-for="{ key, title, form, next } in topic.forms" :key="key">
            <a class="name" :href="link('policy', key, { of })">{{ text(title) || key }}</a>
            <small class="muted">{{ t('签署方：', 'Signed by ') }}{{ signersText(form) }}</small>
            <small v-if="next.length" class="muted">
              {{ t('后续：', 'Then: ') }}
              <template v-for="(answer, index) in next" :key="answer.key"
                >{{ index ? t('、', ', ') : ''
                }}<a :href="link('policy', answer.key)">{{ text(answer.title) || answer.key }}</a></template
              >
            </small>
          </li>
        </ul>
      </section>
      <p v-if="!forms.data?.length" class="card empty">
        {{
          t(
            '表单须在第 2 版规则下使用。领导小组可提案升级规则。',
            'Forms need rules version 2. The leading group can propose the upgrade.',
          )
        }}
      </p>
      <p v-else-if="!topics.length" class="card empty">{{ t('没有符合条件的表单。', 'No form matches.') }}</p>
    </LoadState>
  </div>
</template>

<style scoped>
.name {
  font-weight: 600;
  text-decoration: none;
}
small {
  display: block;
}
</style>
