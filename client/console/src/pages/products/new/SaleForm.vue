<!-- The one form that sells a file. One signature registers it and arranges its delivery; the terms wait for the offices. -->
<script setup lang="ts">
import { shallowReactive, shallowRef } from 'vue';
import {
  dateInName,
  duration,
  errorText,
  FileDrop,
  go,
  link,
  money,
  NoticeBar,
  parseMoney,
  t,
  useLoad,
} from '../../../frame';
import ActionForm from '../../../shared/forms/ActionForm.vue';
import { daysMs, type Answers, type Form } from '../../../shared/forms/form';
import { keptFiles } from '../../../shared/forms/typed';
import { makeSuggester, readHead } from '../../../shared/registration/description';
import {
  makeChosenFile,
  prepareRegistration,
  registration,
  soleOwner,
  type Registrant,
} from '../../../shared/registration/registration';
import { consentTo, mayHaveSample, openSample, sampleMistake } from '../../../shared/samples/consent';
import MisfitNotice from '../../../shared/samples/MisfitNotice.vue';
import { firstRows } from '../../../shared/samples/sample';
import SampleTable from '../../../shared/samples/SampleTable.vue';
import { leaveHandover } from '../../../shared/selling/handover';
import { checkRoom, quotaText } from '../../../shared/selling/host';
import { keepPlan } from '../../../shared/selling/plan';
import { planOf } from '../../../shared/selling/terms';
import { requireNewIdentifier } from './identifier';
import { loadChosenStorage, loadDeliveryOperations, type Outlets } from './outlets';
import RegisteredNotice from './RegisteredNotice.vue';
import { isForSale, isJoint, saleFields } from './sale-fields';
import { publicFileName } from '../../../shared/inspection/hidden-names';

const { registrant, outlets } = defineProps<{ registrant: Registrant; outlets: Outlets }>();
const inspected = makeChosenFile();
const suggest = makeSuggester(inspected);
const file = shallowRef<File>();
const head = shallowRef<string[][]>([]);
const kept = shallowReactive(keptFiles('sale'));
/** The form's own answers, which change as the user types. */
const live = shallowRef<Answers>();
/** The asset that has the identifier already. */
const registered = shallowRef<string>();
const draft = shallowRef<string>();
let delivery: Awaited<ReturnType<typeof loadDeliveryOperations>>;

const storage = useLoad(() => loadChosenStorage(live.value));
const checkHost = (_: string, answers: Answers = {}) => checkRoom(storage.data, answers.content, file.value?.size);

const sample = useLoad(async () => {
  const { sample: choice, content } = live.value ?? {};
  const bytes = choice === 'own' ? kept.sample : firstRows(head.value, Number(choice) || 0);
  return bytes && openSample(bytes, content);
});

function checkSample(choice: string, answers: Answers = {}) {
  if (choice === 'none') return false;
  if (!mayHaveSample(answers)) {
    return t(
      '只有向所有人展示、不含个人信息的一般数据才能提供样例。',
      'Only general data without personal information, offered to everybody, can have a sample.',
    );
  }
  if (sample.loading) return false; // `prepare` waits for it, and asks again.
  if (sample.error) return errorText(sample.error);
  if (sample.data) return sampleMistake(sample.data, inspected.result, inspected.explanations(answers));
  return t('请选择一份样例文件，或不提供样例。', 'Choose a file for the sample, or offer none.');
}

async function takeFile(chosen: File, answers: Answers) {
  [file.value, live.value, head.value] = [chosen, answers, []];
  suggest(chosen, answers);
  const rows = await readHead(chosen);
  if (file.value === chosen) head.value = rows;
}

const form = (): Form => ({
  fields: saleFields(registrant, outlets, inspected, { checkSample, checkHost }),
  async prepare(answers, onProgress) {
    await prepareRegistration(inspected, answers, onProgress);
    while (sample.loading) await sample.reload();
    const mistake = answers.sample && checkSample(answers.sample, answers);
    if (mistake) throw new Error(mistake);
    await requireNewIdentifier(registration(registrant, answers), registered);
    delivery = isForSale(answers) ? await loadDeliveryOperations(outlets, answers) : undefined;
  },
  preview({ price, term, ...answers }) {
    const amount = isForSale(answers) && parseMoney(price);
    if (!amount || !(daysMs(term) > 0)) return [];
    return [
      [
        t('每位买方支付', 'Each buyer pays'),
        t(`${money(amount)}，使用 ${duration(daysMs(term))}`, `${money(amount)} for ${duration(daysMs(term))}`),
      ],
    ];
  },
  shares: { label: t('所有权人', 'Owners'), initial: soleOwner(), asked: isJoint },
  signers: (answers, shares) => (isJoint(answers) ? shares.map(({ organisation }) => organisation) : []),
  operations: (answers, shares) => [registration(registrant, answers, isJoint(answers) ? shares : undefined)],
  sequel: (code, answers) => [
    ...(delivery?.(code) ?? []),
    ...(delivery && answers.sample && sample.data ? [consentTo(code, sample.data)] : []),
    ...inspected.operations(code, answers),
  ],
});

async function finish({ subject, isDraft }: { subject: string; isDraft: boolean }, signed: Answers) {
  if (isDraft) return void (draft.value = subject);
  const [{ content }, { name = '', size } = {}] = [signed, file.value];
  if (delivery && file.value)
    leaveHandover(subject, { file: file.value, content, sample: signed.sample ? sample.data : undefined });
  delete kept.sample;
  const plan = planOf(signed, {
    content,
    name: publicFileName(name, signed.source_class),
    size,
    date: dateInName(name),
  });
  if (plan) await keepPlan(subject, plan);
  go('product', subject);
}
</script>

<template>
  <NoticeBar v-if="draft" :title="t('等待其他所有权人签署', 'The other owners still have to sign')">
    {{ t('全部签署后，该数据将出现在“产品”中。', 'It appears under Products once they have all signed.') }}
    <a :href="link('record', `draft/${draft}`)">{{ t('查看待签文件', 'See the draft') }}</a>
  </NoticeBar>
  <section v-else class="card">
    <ActionForm :form="form()" @file="takeFile" @sent="finish">
      <template #sample="{ answers }">
        <FileDrop
          v-if="answers.sample === 'own'"
          :label="kept.sample?.name ?? t('选择样例文件', 'Choose the sample')"
          @file="kept.sample = $event"
        />
        <MisfitNotice :sample="sample.data?.result" :whole="inspected.result" />
        <SampleTable v-if="sample.data" :rows="sample.data.rows" />
      </template>
      <template #host>
        <p v-if="storage.data" class="ui-hint">{{ quotaText(storage.data) }}</p>
        <p v-else-if="storage.error" class="ui-hint">{{ errorText(storage.error) }}</p>
      </template>
    </ActionForm>
  </section>
  <RegisteredNotice v-if="registered" :key="registered" :code="registered" />
</template>
