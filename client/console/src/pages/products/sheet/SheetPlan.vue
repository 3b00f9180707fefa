<!-- Asks which column is which, what empty cells mean, and who owns each publisher's data. -->
<script setup lang="ts">
import { contentHash } from '@sanquan/client';
import { computed, reactive, ref, shallowRef, toRef, watchEffect } from 'vue';
import { status, t, text, visible, type Text } from '../../../frame';
import { choicesOf } from '../../../shared/forms/form';
import { keepTyped } from '../../../shared/forms/typed';
import { myId } from '../../../shared/records/records';
import type { Registrant } from '../../../shared/registration/registration';
import { fieldLabel, FIELDS, folded, guessColumns, type Table } from '../../../shared/sheets/columns';
import { oneOf } from '../../../shared/sheets/values';
import { publisherOf, type Entry, type Plan } from './entries';
import { attachFile, columnsFor, provisionColumns, readEntrustedWay, readWay, wayColumn } from './provided-rows';
import SheetFiles from './SheetFiles.vue';
import SheetProvision from './SheetProvision.vue';
import SheetResults from './SheetResults.vue';

const { table, registrant, organisations, provides, entrusts } = defineProps<{
  entrusts: boolean;
  provides: boolean;
  table: Table;
  registrant: Registrant;
  organisations: { id: string; organisation: { name: Text } }[];
}>();
const sectors = registrant.sectors.map(({ key, record }) => ({ code: key.split('/')[1], ...record.name }));
const ownName = registrant.name.zh || registrant.name.en || myId();
const plan = reactive<Plan>({
  columns: guessColumns(table.headings, table.rows),
  defaults: {
    publisher: ownName,
    sector: '',
    access: entrusts ? 'RESTRICTED_PUBLIC' : '',
    level: 'GENERAL',
    source_class: provides && registrant.kind === 'GOVERNMENT_BODY' ? 'PUBLIC_DATA' : '',
  },
  owners: new Map([[ownName, myId()]]),
  catalogue: myId().toLowerCase(),
  region: registrant.region,
  hash: contentHash(status.value),
  hasDetails: (status.value?.rules ?? 1) > 1,
  readSector: oneOf(sectors.map(({ code, zh, en }) => [code, [zh, en]])),
  readWay: provides ? (cell) => (entrusts && readEntrustedWay(cell)) || readWay(cell) : undefined,
});
if (provides && wayColumn(table) >= 0) plan.columns.access = wayColumn(table);
keepTyped(
  `${entrusts ? 'entrust' : 'sheet'}.${table.headings}`,
  reactive({ columns: toRef(plan, 'columns'), defaults: toRef(plan, 'defaults'), catalogue: toRef(plan, 'catalogue') }),
);
const busy = ref(false);
const fields = FIELDS.filter((field) => plan.hasDetails || !['description', 'download', 'theme'].includes(field));
const columns = ref(provisionColumns(table));
const files = shallowRef<File[]>([]);
const complete = computed(() => {
  const supplies = { table, columns: { ...columns.value }, files: files.value };
  return provides ? (entry: Entry) => attachFile(entry, supplies) : undefined;
});
const unused = computed(() =>
  table.headings.filter(
    (heading, index) =>
      heading &&
      !(provides && columnsFor(entrusts).some((column) => columns.value[column] === index)) &&
      !fields.some((field) => plan.columns[field] === index),
  ),
);
const choices = computed(() => ({
  sector: sectors.map((sector) => ({ value: sector.code, label: text(sector) })),
  access: choicesOf('PUBLIC', 'RESTRICTED_PUBLIC', 'NON_PUBLIC'),
  level: choicesOf('GENERAL', 'IMPORTANT', 'CORE'),
  source_class: choicesOf('ENTERPRISE_DATA', 'PUBLIC_DATA', 'PERSONAL_DATA'),
}));

const names = computed(() => new Map(organisations.map(({ id, organisation }) => [id, organisation.name])));
const publishers = computed(() => [...new Set(table.rows.map(({ cells }) => publisherOf(cells, plan)))]);
const unowned = computed(() => publishers.value.filter((publisher) => !plan.owners.get(publisher)));

// A name that two organisations share suggests neither.
const suggestions = new Map<string, string>();
for (const [id, { zh, en }] of names.value) {
  for (const name of new Set([zh, en].map(folded).filter(Boolean)))
    suggestions.set(name, suggestions.has(name) ? '' : id);
}
const findOffice = (name: string) =>
  suggestions.get(folded(name)) ??
  organisations.find(({ id }) => [folded(name), `x${folded(name)}`].includes(folded(id)))?.id;
watchEffect(() =>
  publishers.value.forEach(
    (name) => plan.owners.has(name) || plan.owners.set(name, suggestions.get(folded(name)) ?? ''),
  ),
);
</script>

<template>
  <div class="stack">
    <fieldset class="card" :disabled="busy">
      <h2>{{ t('1. 匹配表格列', '1. Match the columns') }}</h2>
      <div class="choices" data-test="columns">
        <label v-for="field in fields" :key="field"
          >{{ fieldLabel(field) }}
          <select v-model="plan.columns[field]" class="input" :name="field">
            <option :value="-1">–</option>
            <option v-for="(heading, index) in table.headings" :key="index" :value="index">
              {{ heading || index + 1 }}
            </option>
          </select>
          <small class="muted">{{ table.rows[0]?.cells[plan.columns[field]] }}</small>
        </label>
      </div>
      <p v-if="unused.length" class="muted">
        {{ t('未使用的列：', 'Unused columns: ') }}{{ unused.join(t('、', ', ')) }}
      </p>
      <h3>{{ t('表中未填写时采用', 'Where the sheet does not say') }}</h3>
      <div class="choices" data-test="defaults">
        <label v-for="(options, field) in choices" :key="field"
          >{{ fieldLabel(field) }}
          <select v-model="plan.defaults[field]" class="input" :name="field">
            <option value="">–</option>
            <option v-for="{ value, label } in options" :key="value" :value="value">{{ label }}</option>
          </select>
        </label>
        <label>{{ t('所属目录', 'Catalogue') }}<input v-model.trim="plan.catalogue" class="input" /></label>
      </div>
      <p class="muted">
        {{
          t(
            '同一内部编号不得重复。如果这份清单单独编号，请另取目录名。',
            'Identifiers are unique within a catalogue. If this sheet has its own numbering, give it its own catalogue name.',
          )
        }}
      </p>
      <SheetFiles v-if="provides" v-model:columns="columns" v-model:files="files" :entrusts="entrusts" :table="table" />
    </fieldset>
    <fieldset class="card" :disabled="busy">
      <h2>{{ t('2. 确认所有权人', '2. Confirm the owners') }}</h2>
      <p class="muted">
        {{
          t(
            '请为每个发布单位指定拥有其数据的机构。只有主管部门和交易所可以代他人登记。',
            'Choose the organisation that owns each publisher’s data. Only authorities and exchanges may register for others.',
          )
        }}
      </p>
      <div class="choices owners">
        <label v-for="publisher in publishers" :key="publisher"
          >{{ visible(publisher) }}
          <input
            class="input"
            list="organisations"
            :placeholder="t('搜索机构', 'Find an organisation')"
            :value="plan.owners.get(publisher)"
            @input="plan.owners.set(publisher, ($event.target as HTMLInputElement).value.trimStart())"
          />
          <small class="muted">{{ text(names.get(plan.owners.get(publisher) ?? '')) }}</small>
        </label>
      </div>
      <datalist id="organisations">
        <option v-for="[id, name] in names" :key="id" :value="id">{{ text(name) }}</option>
      </datalist>
      <p v-if="unowned.length">
        <button class="button" @click="unowned.forEach((publisher) => plan.owners.set(publisher, myId()))">
          {{ t('其余均归本机构所有', 'My organisation owns the rest') }}
        </button>
      </p>
    </fieldset>
    <SheetResults
      v-if="!provides || files.length"
      v-slot="{ registered }"
      :table="table"
      :plan="plan"
      :complete="complete"
      @busy="busy = $event"
      ><SheetProvision
        v-if="provides && registered.length && !busy"
        :table="table"
        :entries="registered"
        :entrusts="entrusts"
        :columns="columns"
        :files="files"
        :find-office="findOffice"
    /></SheetResults>
  </div>
</template>

<style scoped>
fieldset {
  margin-inline: 0;
}
h3 {
  margin-top: 20px;
}
small {
  display: block;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.choices {
  display: grid;
  gap: 10px 14px;
  grid-template-columns: repeat(auto-fill, minmax(145px, 1fr));
  font-size: 14px;
}
.owners {
  grid-template-columns: repeat(auto-fill, minmax(240px, 1fr));
  max-height: 420px;
  padding: 4px;
  overflow-y: auto;
}
</style>
