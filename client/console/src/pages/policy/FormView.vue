<!-- One form: what it means, who may sign it, its questions, and the statements made on it. -->
<script setup lang="ts">
import { subjects } from 'virtual:vocabulary';
import { computed, ref } from 'vue';
import {
  actorsText,
  language,
  link,
  LoadState,
  me,
  NoticeBar,
  route,
  SignInPrompt,
  SubjectName,
  t,
  text,
  useLoad,
} from '../../frame';
import ActionForm from '../../shared/forms/ActionForm.vue';
import { makeReference } from '../../shared/forms/form';
import {
  descriptionOf,
  isReview,
  isSubject,
  loadForm,
  loadQuestions,
  signersText,
} from '../../shared/statements/statement';
import StatementList from '../../shared/statements/StatementList.vue';

const { name } = defineProps<{ name: string }>();
// A reload keeps the reference, so that sending again after a time-out cannot count twice.
const reference = ref(makeReference());
const loaded = useLoad(async () => {
  void language.value; // The questions are worded after an await, where useLoad no longer follows the language.
  const own = reference.value;
  const row = await loadForm(name);
  const of = route.query.of ?? row.form.subjects[0];
  return { ...row, of, questions: await loadQuestions(row, { ...route.query, of }, own) };
});
const row = computed(() => loaded.data);
const sent = ref<{ subject: string; isDraft: boolean }>();

function finish(outcome: typeof sent.value) {
  sent.value = outcome;
  reference.value = makeReference();
}
</script>

<template>
  <div class="form-view">
    <div class="page-head">
      <h1>{{ text(row?.title) || t('表单', 'Form') }}</h1>
      <a :href="link('policy')">{{ t('全部表单', 'All forms') }}</a>
    </div>
    <LoadState :of="loaded">
      <template v-if="row">
        <section class="card">
          <p>{{ descriptionOf(row.form) }}</p>
          <dl class="field-list">
            <div v-if="row.of">
              <dt>{{ t('对象', 'About') }}</dt>
              <dd v-if="row.of.includes('/')"><SubjectName :subject="row.of" /></dd>
              <dd v-else class="row">
                <template v-for="kind in row.form.subjects" :key="kind">
                  <span v-if="kind === row.of" class="badge">{{ text(subjects.get(kind)) }}</span>
                  <a v-else :href="link('policy', name, { of: kind })">{{ text(subjects.get(kind)) }}</a>
                </template>
              </dd>
            </div>
            <div>
              <dt>{{ t('签署方', 'Who may sign') }}</dt>
              <dd>
                {{ signersText(row.form)
                }}{{ row.form.unrelated ? t('（须与对象无利害关系）', ' (with no interest in the subject)') : '' }}
              </dd>
            </div>
            <div v-if="row.form.answer">
              <dt>{{ t('答复方', 'Who must answer') }}</dt>
              <dd>{{ actorsText(row.form.answer.by) }}</dd>
            </div>
            <div v-if="row.form.answer?.stand_ins.length">
              <dt>{{ t('逾期代办方', 'Who stands in') }}</dt>
              <dd>{{ actorsText(row.form.answer.stand_ins) }}</dd>
            </div>
            <div v-if="row.form.readers.length">
              <dt>{{ t('其他可查看方', 'Also visible to') }}</dt>
              <dd>{{ actorsText(row.form.readers) }}</dd>
            </div>
          </dl>
          <p v-if="row.form.ends_on_change" class="muted">
            {{ t('数据内容变更后，声明即失效。', 'The statement lapses when the data changes.') }}
          </p>
          <p v-if="row.form.irrevocable" class="muted">
            {{ t('签署后不能撤回。', 'You cannot withdraw it once it is signed.') }}
          </p>
        </section>
        <SignInPrompt v-if="!me" />
        <NoticeBar v-else-if="sent" :kind="sent.isDraft ? 'info' : 'good'">
          <div class="page-head">
            <span>
              {{
                sent.isDraft
                  ? t('共同签署方签署后生效。', 'It takes effect once the other party signs.')
                  : t('声明已记入账本。', 'The statement is on the ledger.')
              }}
              <a
                v-if="!isReview(row.form)"
                :href="link('record', `${sent.isDraft ? 'draft' : 'statement'}/${sent.subject}`)"
                >{{ t('查看', 'See it') }}</a
              >
            </span>
            <button class="button" @click="sent = undefined">{{ t('再填一份', 'Make another') }}</button>
          </div>
        </NoticeBar>
        <section v-else class="card"><ActionForm :form="row.questions" @sent="finish" /></section>
        <StatementList v-if="!isReview(row.form)" :form="name" :subject="isSubject(row.of) ? row.of : ''" />
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.form-view {
  max-width: 860px;
  margin-inline: auto;
}
</style>
