<!-- Asks a form's questions, checks the answers and hands the operations to the signing dialogue. -->
<script setup lang="ts">
import { computed, nextTick, reactive, ref, toRef, useId } from 'vue';
import { FieldList, NoticeBar, partyName, route, t, useAttempt } from '../../frame';
import { ElButton, ElInput } from '../../frame/widgets';
import { myId } from '../records/records';
import FileDigest from './FileDigest.vue';
import { basisPoints, send, type Answers, type Field, type Form } from './form';
import PartyInput from './PartyInput.vue';
import ShareRows from './ShareRows.vue';
import { keepTyped, keptFiles } from './typed';

/** `keep` tells the form from others on its page, so that each gets its own answers back. */
const { form, keep } = defineProps<{ form: Form; keep?: string }>();
const emit = defineEmits<{ sent: [{ subject: string; isDraft: boolean }, Answers]; file: [File, Answers] }>();
const id = useId();
const root = ref<HTMLFormElement>();
const untouched = () => ({
  answers: Object.fromEntries((form.fields ?? []).map((field) => [field.name, field.initial ?? ''])),
  shares: (form.shares?.initial ?? []).map((share) => ({ ...share })),
  added: [] as { to: string; name: string }[],
});
const typed = reactive(untouched());
const keptAs = [route.page, route.id, keep ?? JSON.stringify(route.query), form.note].join();
const forget = keepTyped(keptAs, typed);
const files = keptFiles(keptAs);
const { answers, added } = typed;
defineExpose({ answers });
const shares = toRef(typed, 'shares');
const hasShares = computed(() => form.shares && (form.shares.asked?.(answers) ?? true));
const isUnfolded = ref(false);
const fields = computed(() =>
  (form.fields ?? [])
    .filter((field) => field.asked?.(answers) ?? true)
    .flatMap((field) => [
      field,
      ...(field.followUps?.(answers) ?? []),
      ...added
        .filter(({ to }) => to === field.name)
        .map(({ name }) => ({ ...field, name, optional: true, many: false })),
    ]),
);
// A fingerprint is worth nothing without its file, which is read again if it is still there.
for (const { name, kind, initial = '' } of [...(form.fields ?? []), ...fields.value])
  if (kind === 'file') answers[name] = initial;
const wasRestored = Object.keys(files).length > 0 || JSON.stringify(typed) !== JSON.stringify(untouched());
const wasTried = ref(false);
const preparedPart = ref(0);
const { busy, failure, attempt } = useAttempt();
const others = computed(() =>
  [...new Set(form.signers?.(answers, shares.value))].filter((party) => party && party !== myId()).map(partyName),
);

function addAnother({ name: to }: Field) {
  const name = `${to}#${added.length}`;
  answers[name] = '';
  added.push({ to, name });
}

function mistakeIn(field: Field) {
  const answer = answers[field.name]?.trim();
  if (answer) return (wasTried.value || field.kind === 'file') && field.check?.(answer, answers);
  return wasTried.value && !field.optional && t('此项必填。', 'This is required.');
}

const sharesMistake = computed(() => {
  if (!hasShares.value || !wasTried.value) return false;
  if (shares.value.some((share) => !share.organisation || !(basisPoints(share.percent) > 0))) {
    return t(
      '每行须填写机构和大于 0 的比例，最多两位小数。',
      'Each row needs an organisation and a share above 0, with at most two decimals.',
    );
  }
  const total = shares.value.reduce((sum, share) => sum + basisPoints(share.percent), 0) / 100;
  return total !== 100 && t(`比例合计须为 100%，现为 ${total}%。`, `The shares must add up to 100%, not ${total}%.`);
});

const attributes = (field: Field) => ({
  id: id + field.name,
  'aria-invalid': Boolean(mistakeIn(field)),
  'aria-describedby': `${id}${field.name}-hint`,
});

function takeFile(field: Field, file: File) {
  // What a file suggests must not replace what the reader typed after choosing it.
  const corrections = files[field.name] === file ? { ...answers } : {};
  files[field.name] = file;
  field.chosen?.(file, answers);
  emit('file', file, answers);
  Object.assign(answers, corrections);
}

function removeFile(field: Field) {
  delete files[field.name];
  field.removed?.();
}

async function submit() {
  wasTried.value = true;
  if (sharesMistake.value || fields.value.some(mistakeIn)) {
    isUnfolded.value ||= fields.value.some((field) => field.folded && mistakeIn(field));
    await nextTick();
    root.value?.querySelector('.ui-mistake')?.parentElement?.querySelector<HTMLElement>('input, select')?.focus();
    return;
  }
  const isAsked = (name: string) => form.fields?.find((field) => field.name === name)?.asked?.(answers) ?? true;
  const given = Object.fromEntries(
    Object.entries(answers).map(([name, answer]) => [name, isAsked(name) ? answer.trim() : '']),
  );
  if (busy.value) return;
  if (form.prepare) await attempt(async () => form.prepare?.(given, (part) => (preparedPart.value = part)));
  isUnfolded.value ||= Boolean(failure.value);
  // The reader may have closed the dialogue during a long upload.
  if (failure.value || !root.value) return;
  const sent = await send(form, given, shares.value);
  if (!sent) return;
  forget();
  emit('sent', sent, given);
}
</script>

<template>
  <form ref="root" class="ui-form" @submit.prevent="submit">
    <p v-if="wasRestored" class="wide muted" role="status">
      {{ t('已恢复上次填写但未提交的内容。', 'This is what you entered before, and did not send.') }}
    </p>
    <p v-if="form.note" class="wide">{{ form.note }}</p>
    <div v-if="form.view" class="wide"><component :is="form.view" /></div>
    <div v-if="form.record" class="wide"><FieldList :fields="form.record" /></div>
    <div
      v-for="field in fields"
      v-show="isUnfolded || !field.folded"
      :key="field.name"
      :class="{ wide: field.wide || field.kind === 'file' || field.name === 'reason' }"
    >
      <h2 v-if="field.heading" class="ui-section">{{ field.heading }}</h2>
      <label class="ui-label" :for="id + field.name">
        {{ field.label }}<span v-if="field.optional" class="muted">{{ t('（选填）', ' (optional)') }}</span>
      </label>
      <FileDigest
        v-if="field.kind === 'file'"
        v-model="answers[field.name]"
        :aria-label="field.label"
        :hint="field.hint"
        :kept="files[field.name]"
        :removable="Boolean(field.removed)"
        @remove="removeFile(field)"
        @file="takeFile(field, $event)"
      />
      <PartyInput v-else-if="field.kind === 'party'" v-model="answers[field.name]" v-bind="attributes(field)" />
      <select v-else-if="field.choices" v-model="answers[field.name]" class="ui-input" v-bind="attributes(field)">
        <option value="" :disabled="!field.optional">{{ t('请选择', 'Choose') }}</option>
        <option v-for="choice in field.choices" :key="choice.value" :value="choice.value">{{ choice.label }}</option>
      </select>
      <ElInput v-else-if="field.kind === 'date'" v-model="answers[field.name]" type="date" v-bind="attributes(field)" />
      <ElInput
        v-else
        v-model="answers[field.name]"
        :type="field.kind === 'long' ? 'textarea' : 'text'"
        :inputmode="field.kind === 'number' ? 'decimal' : 'text'"
        v-bind="attributes(field)"
        @input="field.changed?.($event, answers)"
      />
      <p v-if="mistakeIn(field)" :id="`${id}${field.name}-hint`" class="ui-mistake" role="alert">
        {{ mistakeIn(field) }}
      </p>
      <NoticeBar
        v-else-if="answers[field.name] && field.warn?.(answers[field.name])"
        :id="`${id}${field.name}-hint`"
        kind="warn"
        >{{ field.warn(answers[field.name]) }}</NoticeBar
      >
      <p v-else :id="`${id}${field.name}-hint`" class="ui-hint">{{ field.kind === 'file' ? '' : field.hint }}</p>
      <component :is="field.view(answers)" v-if="field.view?.(answers)" />
      <slot :name="field.name" :answers="answers" />
      <ElButton v-if="field.many" link type="primary" @click="addAnother(field)">{{
        t('再添加一项', 'Add another')
      }}</ElButton>
    </div>
    <div v-if="!isUnfolded && fields.some(({ folded }) => folded)" class="wide">
      <ElButton @click="isUnfolded = true">{{ t('更多选项', 'More options') }}</ElButton>
    </div>
    <fieldset v-if="form.shares && hasShares" class="wide">
      <legend class="ui-label">{{ form.shares.label }}</legend>
      <ShareRows v-model="shares" :parts="form.shares.parts" />
      <p v-if="sharesMistake" class="ui-mistake" role="alert">{{ sharesMistake }}</p>
    </fieldset>
    <slot name="summary" />
    <div v-if="form.preview" class="wide stats" role="status">
      <div v-for="[label, value] in form.preview(answers)" :key="label" class="stat">
        <span>{{ label }}</span
        ><strong>{{ value }}</strong>
      </div>
    </div>
    <p v-if="others.length" class="wide">
      {{
        t(
          `还须${others.join('、')}在其待办中签署后生效。`,
          `This takes effect once it is also signed by ${others.join(', ')}. It will wait in their inbox.`,
        )
      }}
    </p>
    <progress v-if="busy" class="wide" :value="preparedPart" :aria-label="t('正在准备', 'Preparing')" />
    <p v-if="failure" class="wide ui-mistake" role="alert">{{ failure }}</p>
    <div class="wide">
      <ElButton type="primary" native-type="submit" :disabled="busy">{{
        form.submit ?? t('下一步', 'Continue')
      }}</ElButton>
    </div>
  </form>
</template>
