<!-- The one form that sells a file or a series which was made from other data. Its terms wait for the offices. -->
<script setup lang="ts">
import type { api, wire } from '@sanquan/client';
import { computed, shallowRef } from 'vue';
import { assetTitle, dateInName, errorText, go, NoticeBar, route, t, text, transact, useLoad } from '../../../frame';
import ActionForm from '../../../shared/forms/ActionForm.vue';
import type { Answers, Field, Form } from '../../../shared/forms/form';
import { ChosenFile } from '../../../shared/inspection/chosen-file';
import { publicFileName } from '../../../shared/inspection/hidden-names';
import { historyField } from '../../../shared/listings/plan-fields';
import type { Provision } from '../../../shared/provision/provision';
import { makeSuggester } from '../../../shared/registration/description';
import { prepareRegistration, registrationFields, type Registrant } from '../../../shared/registration/registration';
import { isSeries } from '../../../shared/registration/updates';
import { audienceField } from '../../../shared/selling/audience';
import { contractField, loadProviderRequest, providerField, toolFields } from '../../../shared/selling/desensitising';
import { leaveHandover } from '../../../shared/selling/handover';
import { checkRoom } from '../../../shared/selling/host';
import { keepPlan } from '../../../shared/selling/plan';
import { planOf, termFields } from '../../../shared/selling/terms';
import { requireNewIdentifier } from './identifier';
import { loadChosenStorage, loadDeliveryOperations, outletFields, type Outlets } from './outlets';
import { isDesensitised, loadPreview, obstaclesIn, previewQuery, productRegistration } from './product';
import ProductPreview from './ProductPreview.vue';
import RegisteredNotice from './RegisteredNotice.vue';
import { fileHint, withFolding } from './sale-fields';

const INHERITED = ['sector', 'source_class', 'level', 'openness'];

const { registrant, outlets, datasets } = defineProps<{
  registrant: Registrant;
  outlets: Outlets;
  datasets: Provision[];
}>();
const { from } = route.query;
const inspected = new ChosenFile({
  isPersonal: () => false,
  isDeclared: () => false,
  advice: () =>
    t(
      '请从文件中删除这些内容，或在下方说明其为何不属于个人信息。',
      'Remove them from the file, or explain below why they are not personal.',
    ),
});
const suggest = makeSuggester(inspected);
const shown = shallowRef<{ answers: Answers }>();
const registered = shallowRef<string>();
const storage = useLoad(() => loadChosenStorage(shown.value?.answers));
const preview = useLoad(async () => {
  const query = shown.value && previewQuery(shown.value.answers);
  return query?.from ? loadPreview(query) : undefined;
});
let checked: api.ProductPreview;
let delivery: Awaited<ReturnType<typeof loadDeliveryOperations>>;

const sources = computed(() => [
  ...(from && !datasets.some(({ asset }) => asset === from) ? [{ value: from, label: assetTitle(from) }] : []),
  ...datasets.map((one) => ({ value: one.asset, label: `${text(one.title)} · ${text(one.provider_name)}` })),
]);

const desensitisingFields = (): Field[] => [
  {
    name: 'desensitised',
    wide: true,
    label: t('是否经过脱敏', 'Desensitised'),
    choices: [
      { value: 'no', label: t('否', 'No') },
      { value: 'yes', label: t('是，由第三方机构脱敏', 'Yes, by a provider') },
    ],
    initial: 'no',
  },
  ...[providerField(), ...toolFields()].map((field) => ({ ...field, asked: isDesensitised })),
  {
    ...contractField(),
    optional: true,
    asked: () => Boolean(preview.data?.steps.some(({ step, state }) => step === 'contract' && state !== 'done')),
  },
];

function fields(): Field[] {
  const [file, ...described] = registrationFields(registrant, inspected).filter(
    ({ name }) => !INHERITED.includes(name),
  );
  const [price, ...terms] = termFields();
  return withFolding([
    {
      name: 'source',
      wide: true,
      many: true,
      label: t('所用数据', 'Made from'),
      choices: sources.value,
      initial: from,
    },
    { ...file, label: t('产品文件', 'The product’s file'), hint: fileHint(outlets) },
    ...described,
    ...desensitisingFields(),
    { ...price, wide: true, heading: t('出售条件', 'The offer') },
    ...terms,
    { ...historyField(), asked: ({ updates }) => isSeries(updates) },
    { ...audienceField(), asked: () => preview.data?.access === 'PUBLIC' },
    ...outletFields(outlets, (_, answers = {}) => checkRoom(storage.data, answers.content, inspected.file?.size)),
  ]);
}

const form = (): Form => ({
  fields: fields(),
  async prepare(answers, onProgress) {
    await prepareRegistration(inspected, answers, onProgress);
    checked = await loadPreview(previewQuery(answers));
    const obstacles = obstaclesIn(checked, answers);
    if (obstacles.length) throw new Error(obstacles.join(t('', ' ')));
    // The sequel names what the first operation creates, so the sources' stages get a transaction of their own.
    if (checked.first.length && !(await transact(checked.first)))
      throw new Error(t('须先签署开始经营所用数据。', 'You must first sign that you operate the sources.'));
    await requireNewIdentifier(productRegistration(registrant, checked, answers), registered);
    delivery = checked.source_class === 'PERSONAL_DATA' ? undefined : await loadDeliveryOperations(outlets, answers);
  },
  operations: (answers) => [productRegistration(registrant, checked, answers)],
  sequel: (code, answers): wire.Operation[] => [
    ...(delivery?.(code) ?? []),
    ...(isDesensitised(answers) ? [] : inspected.operations(code, answers)),
  ],
});

async function finish({ subject }: { subject: string }, answers: Answers) {
  const [{ content, provider, tool, tool_version }, { file }] = [answers, inspected];
  const { name = '', size } = file ?? {};
  const plan = planOf(answers, {
    content,
    name: publicFileName(name, checked.source_class),
    size,
    date: dateInName(name),
  });
  if (plan)
    await keepPlan(subject, { ...plan, desensitising: provider ? { provider, tool, tool_version } : undefined });
  // The product's page offers the request again, and explains a failure.
  if (provider) await loadProviderRequest(subject, answers).then(transact, () => undefined);
  else if (delivery && file) leaveHandover(subject, { file, content });
  go('product', subject);
}
</script>

<template>
  <NoticeBar v-if="!sources.length" :title="t('尚无数据授权给贵方运营', 'No data is entrusted to you yet')">
    {{ t('请数据提供方在“产品 → 授权运营”中办理。', 'Its owners entrust it under Products → Entrusted data.') }}
  </NoticeBar>
  <section v-else class="card">
    <ActionForm
      ref="shown"
      :form="form()"
      @file="(file, answers) => file === inspected.file && suggest(file, answers)"
      @sent="finish"
    >
      <template #summary>
        <ProductPreview
          v-if="preview.data && shown"
          class="wide"
          :preview="preview.data"
          :obstacles="obstaclesIn(preview.data, shown.answers)"
        />
        <p v-else-if="preview.error" class="wide ui-mistake">{{ errorText(preview.error) }}</p>
      </template>
    </ActionForm>
  </section>
  <RegisteredNotice v-if="registered" :key="registered" :code="registered" />
</template>
