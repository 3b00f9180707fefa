<!-- The form that opens, shares or entrusts a file. One confirmation registers it, states its terms and names its host. -->
<script setup lang="ts">
import { shallowRef } from 'vue';
import { go, t, useLoad } from '../../../frame';
import ActionForm from '../../../shared/forms/ActionForm.vue';
import type { Answers, Field, Form } from '../../../shared/forms/form';
import { publicFileName } from '../../../shared/inspection/hidden-names';
import {
  entrustingFields,
  loadEntrustingTerms,
  type EntrustingTerms,
} from '../../../shared/provision/entrusting-terms';
import { provisionFields, provisionOperation, termsIn } from '../../../shared/provision/provision';
import { makeSuggester } from '../../../shared/registration/description';
import {
  makeChosenFile,
  prepareRegistration,
  registration,
  registrationFields,
  type Registrant,
} from '../../../shared/registration/registration';
import { leaveHandover } from '../../../shared/selling/handover';
import { checkRoom, quotaText } from '../../../shared/selling/host';
import { requireNewIdentifier } from './identifier';
import { loadChosenStorage, loadDeliveryOperations, outletFields, type Outlets } from './outlets';
import RegisteredNotice from './RegisteredNotice.vue';
import { fileHint, withFolding } from './sale-fields';

const { registrant, outlets, entrusts } = defineProps<{
  registrant: Registrant;
  outlets: Outlets;
  entrusts: boolean;
}>();
const inspected = makeChosenFile();
const suggest = makeSuggester(inspected);
const file = shallowRef<File>();
const live = shallowRef<Answers>();
const registered = shallowRef<string>();
const storage = useLoad(() => loadChosenStorage(live.value));
let entrusting: EntrustingTerms | undefined;
let delivery: Awaited<ReturnType<typeof loadDeliveryOperations>>;

const register = (answers: Answers) =>
  registration(registrant, { ...answers, access: answers.way === 'open' ? 'PUBLIC' : 'RESTRICTED_PUBLIC' });

function fields(): Field[] {
  const changes: Record<string, Partial<Field>> = {
    content: { hint: fileHint(outlets) },
    source_class: {
      initial: registrant.kind === 'GOVERNMENT_BODY' ? 'PUBLIC_DATA' : undefined,
      hint: entrusts
        ? t('用个人数据开发的产品须经脱敏。', 'A product of personal data must be desensitised.')
        : t('个人数据须脱敏后才能提供。', 'Personal data must be desensitised before it is provided.'),
    },
    share: { wide: true, heading: t('授权条件', 'The terms') },
    way: { heading: t('开放与共享', 'Who gets it') },
  };
  const all = [
    ...registrationFields(registrant, inspected).filter(({ name }) => name !== 'openness'),
    ...(entrusts ? entrustingFields() : provisionFields()),
    ...outletFields(outlets, (_, answers = {}) => checkRoom(storage.data, answers.content, file.value?.size)),
  ];
  return withFolding(all.map((field) => ({ ...field, ...changes[field.name] })));
}

function termsOf(answers: Answers) {
  const name = publicFileName(file.value?.name ?? '', answers.source_class);
  return entrusting ? { way: 'entrusted', file: name, entrusting } : termsIn(answers, name);
}

const form = (): Form => ({
  fields: fields(),
  async prepare(answers, onProgress) {
    if (entrusts) entrusting = await loadEntrustingTerms(answers, answers.sector);
    await prepareRegistration(inspected, answers, onProgress);
    await requireNewIdentifier(register(answers), registered);
    delivery = await loadDeliveryOperations(outlets, answers);
  },
  operations: (answers) => [register(answers)],
  sequel: (code, answers) => [
    provisionOperation(code, termsOf(answers)),
    ...(delivery?.(code) ?? []),
    ...inspected.operations(code, answers),
  ],
});

function takeFile(chosen: File, answers: Answers) {
  [file.value, live.value] = [chosen, answers];
  suggest(chosen, answers);
}

function finish({ subject }: { subject: string }, { content }: Answers) {
  if (delivery && file.value) leaveHandover(subject, { file: file.value, content });
  go('product', subject);
}
</script>

<template>
  <section class="card">
    <ActionForm :form="form()" @file="takeFile" @sent="finish">
      <template #host
        ><p v-if="storage.data" class="ui-hint">{{ quotaText(storage.data) }}</p></template
      >
    </ActionForm>
  </section>
  <RegisteredNotice v-if="registered" :key="registered" :code="registered" />
</template>
