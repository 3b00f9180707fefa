<!-- The last step of a spreadsheet whose rows are provided: their files are checked, signed for and uploaded. -->
<script setup lang="ts">
import { computed, ref, shallowReactive, shallowRef, watch } from 'vue';
import {
  count,
  errorText,
  link,
  NoticeBar,
  partyName,
  t,
  transact,
  useAttempt,
  useLoad,
  visible,
} from '../../../frame';
import ActionForm from '../../../shared/forms/ActionForm.vue';
import type { Answers, Form } from '../../../shared/forms/form';
import SomeOf from '../../../shared/lists/SomeOf.vue';
import { entrustingFields } from '../../../shared/provision/entrusting-terms';
import { ROUND_DATASETS } from '../../../shared/provision/moves';
import { wayName } from '../../../shared/provision/provision';
import { findKeeper, loadArrangement } from '../../../shared/selling/delivery';
import { hostReadsText } from '../../../shared/selling/hosting';
import { storeFile } from '../../../shared/selling/upload';
import type { Table } from '../../../shared/sheets/columns';
import { loadOutlets } from '../new/outlets';
import type { Entry } from './entries';
import { planRow, type ProvidedRow, type Supplies } from './provided-rows';

const { table, entries, findOffice, columns, files, entrusts } = defineProps<{
  entrusts: boolean;
  columns: Supplies['columns'];
  files: File[];
  table: Table;
  entries: Entry[];
  findOffice: Supplies['findOffice'];
}>();
const outlets = useLoad(loadOutlets);
const chosenHost = ref<string>();
const host = computed({
  get: () => chosenHost.value ?? (outlets.data?.isLocal ? '' : outlets.data?.hosts.at(0)?.organisation),
  set: (chosen) => (chosenHost.value = chosen),
});
const rows = shallowRef<ProvidedRow[]>([]);
const progress = ref(0);
const { busy, failure, attempt } = useAttempt();
const ready = computed(() => rows.value.filter(({ mistake, isStored }) => !mistake && !isStored));
const stored = computed(() => rows.value.filter(({ isStored }) => isStored).length);
const mistakesFirst = computed(() => [...rows.value].sort((a, b) => Number(!a.mistake) - Number(!b.mistake)));

async function check(usualTerms?: Answers) {
  rows.value = [];
  const supplies = {
    table,
    columns,
    findOffice,
    usualTerms,
    files,
    host: host.value,
    hosted: (await loadArrangement()).hosted,
  };
  const planned: ProvidedRow[] = [];
  for (const entry of entries)
    progress.value = planned.push(shallowReactive(await planRow(entry, supplies))) / entries.length;
  rows.value = planned;
}
watch([() => Boolean(outlets.data), host], () => entrusts || attempt(() => check()));

async function upload(round: ProvidedRow[]) {
  const arrangement = await loadArrangement();
  for (const row of round) {
    const keeper = await findKeeper(row.entry.asset ?? '', arrangement);
    if (keeper && row.parcel) await storeFile(keeper, row.parcel).catch((error) => (row.mistake = errorText(error)));
    else
      row.mistake = t(
        '已签署，但此处无法存放文件。请在该数据的页面安排交付。',
        'It is signed, but nothing here can keep its file. Arrange the delivery on its page.',
      );
    row.isStored = !row.mistake;
    progress.value = 1 - ready.value.length / rows.value.length;
  }
}

async function provide() {
  progress.value = 0;
  while (ready.value.length) {
    const round = ready.value.slice(0, ROUND_DATASETS);
    const operations = round.flatMap((row) => row.operations);
    if (operations.length && !(await transact(operations))) return;
    for (const row of round) row.operations = [];
    await upload(round);
  }
}

const termsForm = (): Form => ({
  note: t('表中未另行填写的，按下列条件授权。', 'These terms hold wherever a row does not state its own.'),
  fields: entrustingFields().map((field) =>
    field.name === 'share' ? { ...field, optional: columns.share >= 0 } : field,
  ),
  submit: t('签署并上传', 'Sign and upload'),
  prepare: async (answers) => void attempt(() => check(answers).then(provide)),
  operations: () => [],
});
</script>

<template>
  <fieldset class="card stack" :disabled="busy" data-test="provision">
    <h2>{{ entrusts ? t('4. 授权条件', '4. State your terms') : t('4. 提供文件', '4. Provide the files') }}</h2>
    <div class="ui-form">
      <label v-if="outlets.data?.hosts.length" class="wide"
        >{{ t('代存方', 'Host') }}
        <select v-model="host" class="input">
          <option v-for="{ organisation } in outlets.data.hosts" :key="organisation" :value="organisation">
            {{ partyName(organisation) }}
          </option>
          <option value="">{{ t('不代存，自行交付', 'None: we deliver it ourselves') }}</option>
        </select>
        <small v-if="host" class="muted">{{ hostReadsText() }}</small>
      </label>
    </div>
    <ActionForm v-if="entrusts && outlets.data" :form="termsForm()" />
    <progress v-if="busy" :value="progress" :aria-label="t('进度', 'Progress')" />
    <button v-else-if="ready.length && !entrusts" class="button primary" @click="attempt(provide)">
      {{ t(`签署并上传 ${count(ready.length)} 项`, `Sign and upload ${count(ready.length)}`) }}
    </button>
    <NoticeBar v-if="failure || outlets.error" kind="bad" :title="failure || errorText(outlets.error)" />
    <NoticeBar
      v-if="stored && !busy"
      kind="good"
      :title="t(`已上传 ${count(stored)} 个文件`, `Files uploaded: ${count(stored)}`)"
    >
      <a v-if="entrusts" :href="link('products', 'entrusted')">{{
        t('确权发证后，在“授权运营”中批量签署', 'After the certificates, sign for all of them under Entrusted data')
      }}</a>
      <a v-else :href="link('products', 'provided')">{{
        t('审核通过后，在“开放与共享”中批量签署', 'After the review, sign for all of them under Provided data')
      }}</a>
    </NoticeBar>
    <SomeOf v-if="rows.length" v-slot="{ shown }" :items="mistakesFirst">
      <table class="table">
        <tbody>
          <tr v-for="{ entry, way, mistake, isStored } in shown" :key="entry.number">
            <td>{{ entry.number }}</td>
            <td>
              <a :href="link('product', entry.asset)" translate="no">{{ visible(entry.title) }}</a>
            </td>
            <td>
              <span v-if="mistake" class="ui-mistake">{{ mistake }}</span>
              <span v-else-if="way" class="badge" :class="{ good: isStored }">{{ wayName(way) }}</span>
            </td>
          </tr>
        </tbody>
      </table>
    </SomeOf>
  </fieldset>
</template>

<style scoped>
fieldset {
  min-width: 0;
  margin-inline: 0;
}
</style>
